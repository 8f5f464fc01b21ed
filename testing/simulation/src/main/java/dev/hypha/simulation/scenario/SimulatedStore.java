package dev.hypha.simulation.scenario;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.simulation.engine.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The one store of a seed, as etcd or Redis would be. Each step takes time, and may take effect without an answer.
public final class SimulatedStore implements SharedStore {
    static final String ALGORITHM = "simulated";

    private final Map<String, StoredLog> logs = new HashMap<>();
    private final Map<String, byte[]> notes = new HashMap<>();
    private final Map<String, Long> notedAt = new HashMap<>();
    private byte @Nullable [] founding;
    private Predicate<String> isCutOff = _ -> false;

    /// For [java.util.ServiceLoader].
    public static final class Provider implements SharedStore.Provider {
        @Override
        public String algorithm() {
            return ALGORITHM;
        }

        @Override
        public SharedStore open(StoreAccess access) {
            return ofSeed();
        }
    }

    private SimulatedStore() {}

    static SimulatedStore ofSeed() {
        return Scheduler.current().state(SimulatedStore.class, SimulatedStore::new);
    }

    /// Chooses the processes that do not reach it from now on.
    void cutOff(Predicate<String> processes) {
        isCutOff = processes;
    }

    private <T> T step(Supplier<T> step) throws IOException {
        travel();
        T result = step.get();
        travel();
        return result;
    }

    private void travel() throws IOException {
        Scheduler scheduler = Scheduler.current();
        scheduler.pass(1 + scheduler.random().nextInt(2_000_000));
        if (isCutOff.test(scheduler.thread().process())) {
            throw new IOException("the store does not answer");
        }
    }

    @Override
    public byte[] found(byte[] proposal) throws IOException {
        return step(() -> {
            founding = Objects.requireNonNullElse(founding, proposal);
            return founding;
        });
    }

    @Override
    public void putNote(String name, byte[] content) throws IOException {
        var _ = step(() -> {
            notes.put(name, content);
            notedAt.put(name, System.nanoTime());
            return true;
        });
    }

    @Override
    public Optional<Note> note(String name) throws IOException {
        return step(() -> Optional.ofNullable(notes.get(name))
                .map(content ->
                        new Note(content, Duration.ofNanos(System.nanoTime() - notedAt.getOrDefault(name, 0L)))));
    }

    @Override
    public Log log(String group) {
        return logs.computeIfAbsent(group, _ -> new StoredLog());
    }

    @Override
    public void close() {}

    /// A seed writes too little for a snapshot.
    private final class StoredLog implements Log {
        private final List<byte[]> entries = new ArrayList<>();
        private Leader last = new Leader("", 0);
        private long ledUntil;

        private Optional<Leader> leader() {
            return Optional.of(last).filter(_ -> System.nanoTime() < ledUntil);
        }

        private boolean leadFor(Leader leader, Duration time) {
            boolean leads = leader().equals(Optional.of(leader));
            ledUntil = leads ? System.nanoTime() + time.toNanos() : ledUntil;
            return leads;
        }

        @Override
        public Head head() throws IOException {
            return step(() -> new Head(leader(), entries.size(), Optional.empty()));
        }

        @Override
        public Optional<Leader> lead(String member, Duration time) throws IOException {
            return step(() -> {
                if (leader().isPresent()) {
                    return Optional.empty();
                }
                last = new Leader(member, last.term() + 1);
                ledUntil = System.nanoTime() + time.toNanos();
                return leader();
            });
        }

        @Override
        public boolean renew(Leader leader, Duration time) throws IOException {
            return step(() -> leadFor(leader, time));
        }

        @Override
        public void resign(Leader leader) throws IOException {
            var _ = step(() -> leadFor(leader, Duration.ZERO));
        }

        @Override
        public boolean append(Leader leader, long index, byte[] entry) throws IOException {
            return step(
                    () -> leader().equals(Optional.of(leader)) && index == entries.size() + 1 && entries.add(entry));
        }

        @Override
        public List<byte[]> read(long index) throws IOException {
            return step(() -> List.copyOf(entries.subList(Math.min((int) index - 1, entries.size()), entries.size())));
        }

        @Override
        public boolean putPart(Leader leader, String snapshot, int part, byte[] content) {
            throw new UnsupportedOperationException("a snapshot");
        }

        @Override
        public Optional<byte[]> part(String snapshot, int part) {
            return Optional.empty();
        }

        @Override
        public boolean commitSnapshot(Leader leader, String snapshot, byte[] manifest, long firstKept) {
            throw new UnsupportedOperationException("a snapshot");
        }
    }
}
