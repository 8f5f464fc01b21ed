package dev.hypha.stream.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.core.TaskQuery;
import dev.hypha.jobs.internal.MasterWatch;
import dev.hypha.stream.OwnedStream;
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

/// Keeps an [ObservedStream] of each stream, and asks the master each second. Thread-safe.
final class StreamWatch implements MasterWatch.Source {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final TaskQuery MASTERS = new TaskQuery("dev.hypha.stream.lead", List.of(), false, 1);

    /// The unfinished ones first, then the latest first.
    static final Comparator<StreamStatus> ORDER = Comparator.comparing(
                    (StreamStatus it) -> it.state().isEnd())
            .thenComparing(StreamStatus::submitted, Comparator.reverseOrder());

    private final ClusterRuntime runtime;
    private final ConsolePart.Events events;
    private final StreamCluster.Listing listing;
    private final MasterWatch<Entry> copy = new MasterWatch<>(System::nanoTime);

    /// Each handle remembers the master's node, so that a request is one call.
    private final Map<String, SubmittedStream> handles = new ConcurrentHashMap<>();

    private record Entry(ObservedStream observed, String owner) {
        OwnedStream owned() {
            return new OwnedStream(observed.status(), owner);
        }
    }

    StreamWatch(ClusterRuntime runtime, ConsolePart.Events events) {
        this.runtime = runtime;
        this.events = events;
        this.listing = StreamCluster.listing(runtime);
        copy.start("hypha-console-streams", PERIOD, this);
    }

    @Override
    public boolean hasMaster() throws InterruptedException {
        return runtime.operator().waiting(MasterWatch.SEARCH_PERIOD).tasks(MASTERS).answered().values().stream()
                .anyMatch(page -> page.total() > 0);
    }

    @Override
    public void refresh(long askedNanos) throws InterruptedException {
        for (OwnedStream job : listing.jobsWithOwners()) {
            StreamStatus status = job.status();
            if (status.state() == StreamStatus.State.FAILED
                    && copy.job(status.id()).isEmpty()) {
                Entry first =
                        new Entry(ObservedStream.foundFailed(status, log(status.id()), Instant.now()), job.owner());
                copy.record(status.id(), askedNanos, known -> known.orElse(first));
            } else {
                record(job, askedNanos);
            }
        }
    }

    /// Empty if it cannot be read, which must not keep the other streams from being listed.
    private List<String> log(String id) throws InterruptedException {
        try {
            return find(id).log(0).lines();
        } catch (StreamException | ApiException e) {
            return List.of();
        }
    }

    /// Records a status, unless the answer to a later question is known.
    void record(OwnedStream job, long askedNanos) {
        StreamStatus status = job.status();
        copy.record(status.id(), askedNanos, known -> {
            Optional<ObservedStream> before = known.map(Entry::observed);
            if (before.isEmpty()) {
                return new Entry(ObservedStream.first(status, Instant.now()), job.owner());
            }
            if (before.get().status().state() != status.state()) {
                events.add(
                        ObservedStream.link(status.id()),
                        "the job " + status.name()
                                + (status.state() == StreamStatus.State.FAILED ? " has " : " is ")
                                + status.state().name().toLowerCase(Locale.ROOT));
            }
            return new Entry(before.get().then(status, Instant.now()), job.owner());
        });
    }

    /// All streams, in their [#ORDER].
    List<ObservedStream> streams() {
        return copy.jobs().stream()
                .map(Entry::observed)
                .sorted(Comparator.comparing(ObservedStream::status, ORDER))
                .toList();
    }

    /// All streams with their owners, in any order.
    List<OwnedStream> owned() {
        return copy.jobs().stream().map(Entry::owned).toList();
    }

    /// The status of a stream, by its id or name.
    OwnedStream status(String job) throws InterruptedException {
        Optional<Entry> known = copy.job(job);
        return known.isPresent() ? known.get().owned() : find(job).statusWithOwner();
    }

    /// Finds a stream by its id or name. The master decides each request that is made with the result.
    SubmittedStream find(String job) throws InterruptedException {
        handles.keySet().removeIf(id -> copy.job(id).isEmpty());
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
        return copy.staleness()
                .map(old -> ("No master of streams has answered for " + Finding.text(old.age()) + ". " + old.trouble())
                        .strip());
    }

    void close() {
        copy.close();
    }
}
