package dev.hypha.coordination.internal.log;

import dev.hypha.coordination.internal.log.LogFormat.Batch;
import dev.hypha.coordination.internal.log.LogFormat.Manifest;
import dev.hypha.coordination.spi.Replica;
import dev.hypha.coordination.spi.SharedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Applies a stored log to a replica. One thread calls it; any may read the position.
final class LogReader<C, R> {
    /// The store lacks an entry that the replica has applied.
    static final class WentBack extends Exception {
        private static final long serialVersionUID = 1;

        WentBack(long applied) {
            super(
                    "HYP-COORD-013 the store lacks entry " + applied
                            + ", which this node has applied: it was restored from a backup, or has lost writes. To go on from what it has, restart all nodes that use it");
        }
    }

    private final SharedStore.Log log;
    private final Replica<C, R> replica;
    private volatile long applied;
    private Batch last = new Batch(0, "", List.of());

    /// The size of the entries after the newest snapshot.
    private volatile long bytes;

    private long lastWithCommands;
    private long snapshotIndex;
    private int snapshotParts;

    LogReader(SharedStore.Log log, Replica<C, R> replica) {
        this.log = log;
        this.replica = replica;
    }

    long applied() {
        return applied;
    }

    long bytes() {
        return bytes;
    }

    Batch last() {
        return last;
    }

    /// The index of the last entry that it has applied and that was not empty.
    long lastWithCommands() {
        return lastWithCommands;
    }

    long snapshotIndex() {
        return snapshotIndex;
    }

    /// The number of parts of the newest snapshot, or 0.
    int snapshotParts() {
        return snapshotParts;
    }

    void snapshotTaken(long index, int parts) {
        snapshotParts = parts;
        snapshotIndex = index;
        bytes = 0;
    }

    void reset() {
        replica.reset();
        applied = 0;
        snapshotTaken(0, 0);
    }

    /// Applies the entries up to the head. It reads its own last one again, to see that the store has the same past.
    void catchUp(SharedStore.Head head) throws IOException, WentBack {
        if (head.last() < applied) {
            throw new WentBack(applied);
        }
        Optional<Manifest> manifest = head.manifest().isEmpty()
                ? Optional.empty()
                : Optional.of(Manifest.of(head.manifest().get()));
        manifest.filter(newest -> newest.index() > snapshotIndex)
                .ifPresent(newest -> snapshotTaken(newest.index(), newest.parts()));
        if (applied == 0 && manifest.isPresent()) {
            load(manifest.get());
        }
        for (boolean isBehind = head.last() > 0; isBehind; isBehind = applied < head.last()) {
            List<byte[]> entries = log.read(Math.max(1, applied));
            if (entries.isEmpty() || (entries.size() == 1 && applied > 0 && applied < head.last())) {
                load(manifest.filter(newest -> newest.index() > applied)
                        .orElseThrow(() -> new IOException("the store lacks an entry after " + applied)));
            } else {
                applyAll(entries);
            }
        }
    }

    private void applyAll(List<byte[]> entries) throws IOException, WentBack {
        int known = applied == 0 ? 0 : 1;
        if (known == 1 && Batch.of(entries.getFirst(), applied).id() != last.id()) {
            throw new WentBack(applied);
        }
        for (byte[] entry : entries.subList(known, entries.size())) {
            Batch batch = Batch.of(entry, applied + 1);
            var _ = apply(batch, batch.commands().stream().map(replica::decode).toList(), entry.length);
        }
    }

    /// Applies the next entry, and returns the results of its commands.
    List<R> apply(Batch batch, List<C> commands, int length) {
        long index = applied + 1;
        List<R> results = commands.stream()
                .map(command -> replica.apply(index, command, 0))
                .toList();
        last = batch;
        lastWithCommands = commands.isEmpty() ? lastWithCommands : index;
        applied = index;
        long grown = bytes + length;
        bytes = grown;
        return results;
    }

    private void load(Manifest manifest) throws IOException {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        for (int part = 0; part < manifest.parts(); part++) {
            parts.write(log.part(manifest.snapshot(), part)
                    .orElseThrow(
                            () -> new IOException("the store lacks a part of the snapshot " + manifest.snapshot())));
        }
        byte[] snapshot = parts.toByteArray();
        if (LogFormat.checksum(snapshot, snapshot.length) != manifest.checksum()) {
            throw new IOException("the snapshot " + manifest.snapshot() + " in the store is damaged");
        }
        replica.restore(snapshot);
        last = new Batch(manifest.id(), "", List.of());
        applied = manifest.index();
    }
}
