package dev.hypha.stream.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.core.TaskQuery;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Asks the master for its streams each second. Pages read this copy, so they do not stall while a lost master is
/// replaced. Thread-safe.
final class StreamWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration STALE = Duration.ofSeconds(10);

    /// How long a stream stays listed that no master reports. A new master first has to learn of its jobs.
    private static final Duration FORGETTING = Duration.ofSeconds(30);

    private static final TaskQuery MASTERS = new TaskQuery("dev.hypha.stream.lead", List.of(), false, 1);

    private final ClusterRuntime runtime;
    private final ConsolePart.Events events;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /// Each handle remembers the master's node, so that a request is one call.
    private final Map<String, SubmittedStream> handles = new ConcurrentHashMap<>();

    private final Thread thread;
    private volatile long answeredNanos = System.nanoTime();
    private volatile String trouble = "";

    private record Entry(Sighting sighting, long askedNanos) {}

    StreamWatch(ClusterRuntime runtime, ConsolePart.Events events) {
        this.runtime = runtime;
        this.events = events;
        this.thread = Thread.ofVirtual().name("hypha-console-streams").start(this::run);
    }

    private void run() {
        StreamCluster.Listing listing = StreamCluster.listing(runtime);
        try {
            for (boolean answers = false; ; Thread.sleep(PERIOD)) {
                boolean isLed = answers || hasMaster();
                answers = isLed && refresh(listing);
                entries.values().removeIf(entry -> System.nanoTime() - entry.askedNanos > FORGETTING.toNanos());
                handles.keySet().retainAll(entries.keySet());
                if (answers || (!isLed && entries.isEmpty())) {
                    answeredNanos = System.nanoTime();
                    trouble = "";
                }
            }
        } catch (InterruptedException | IllegalStateException e) {
            // The console or its runtime is closed.
        }
    }

    /// Looks among the tasks, so that a cluster without streams gets no calls of their functions.
    private boolean hasMaster() throws InterruptedException {
        return runtime.operator().waiting(PERIOD).tasks(MASTERS).answered().values().stream()
                .anyMatch(page -> page.total() > 0);
    }

    private boolean refresh(StreamCluster.Listing listing) throws InterruptedException {
        long asked = System.nanoTime();
        try {
            listing.jobs().forEach(status -> record(status, asked));
            return true;
        } catch (StreamException e) {
            trouble = " " + e.getMessage();
            return false;
        }
    }

    /// Records a status, unless the answer to a later question is known.
    synchronized void record(StreamStatus status, long askedNanos) {
        @Nullable Entry known = entries.get(status.id());
        if (known == null) {
            entries.put(status.id(), new Entry(Sighting.first(status, Instant.now()), askedNanos));
        } else if (askedNanos - known.askedNanos >= 0) {
            entries.put(status.id(), new Entry(known.sighting.then(status, Instant.now()), askedNanos));
            if (known.sighting.status().state() != status.state()) {
                events.add(
                        Sighting.link(status.id()),
                        "the job " + status.name()
                                + (status.state() == StreamStatus.State.FAILED ? " has " : " is ")
                                + status.state().name().toLowerCase(Locale.ROOT));
            }
        }
    }

    /// All streams: the unfinished ones first, then the latest first.
    List<Sighting> streams() {
        return entries.values().stream()
                .map(Entry::sighting)
                .sorted(Comparator.comparing(
                                (Sighting it) -> it.status().state().isEnd())
                        .thenComparing(it -> it.status().submitted(), Comparator.reverseOrder()))
                .toList();
    }

    /// The status of a stream, by its id or name.
    StreamStatus status(String job) throws InterruptedException {
        @Nullable Entry known = entries.get(job);
        return known == null ? find(job).status() : known.sighting.status();
    }

    /// Finds a stream by its id or name.
    SubmittedStream find(String job) throws InterruptedException {
        @Nullable SubmittedStream handle = handles.get(job);
        if (handle == null) {
            handle = StreamCluster.find(runtime, job)
                    .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because(
                            "there is no stream '" + job + "'; GET /streams lists all"));
            handles.put(handle.id(), handle);
        }
        return handle;
    }

    /// Why the copy is old, if it is.
    Optional<String> stale() {
        return Optional.of(Duration.ofNanos(System.nanoTime() - answeredNanos))
                .filter(age -> age.compareTo(STALE) >= 0)
                .map(age -> "No master of streams has answered for " + Finding.text(age) + "." + trouble);
    }

    void close() {
        thread.interrupt();
    }
}
