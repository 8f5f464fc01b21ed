package dev.hypha.coordination.internal.log;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.log.LogFormat.Manifest;
import dev.hypha.coordination.spi.Replica;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Leader;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Replaces the beginning of a stored log by a snapshot. Used by the thread of its [LogGroup], while that leads.
final class Snapshots {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final int PART_BYTES = 1_000_000;

    private final SharedStore.Log log;
    private final Replica<?, ?> replica;
    private final LogReader<?, ?> reader;
    private final LongSupplier distance;
    private final BooleanSupplier isClosed;
    private @Nullable Thread uploading;
    private long shrunkAt;

    /// @param distance the bytes of entries after which one is due
    Snapshots(
            SharedStore.Log log,
            Replica<?, ?> replica,
            LogReader<?, ?> reader,
            LongSupplier distance,
            BooleanSupplier isClosed) {
        this.log = log;
        this.replica = replica;
        this.reader = reader;
        this.distance = distance;
        this.isClosed = isClosed;
    }

    /// A large state waits for as many bytes of entries, so that its snapshots do not multiply what the store receives.
    void takeIfDue(Leader leader) {
        long due = Math.max(distance.getAsLong(), (reader.snapshotParts() - 1L) * PART_BYTES);
        if (reader.bytes() >= due && (uploading == null || !uploading.isAlive())) {
            // The entries since the previous snapshot stay, so that followers need not load this one.
            long firstKept = reader.snapshotIndex();
            byte[] state = replica.snapshot();
            Manifest manifest = describe(state);
            uploading = Thread.ofPlatform()
                    .daemon()
                    .name(Thread.currentThread().getName() + "-snapshot")
                    .start(() -> uploadOrWarn(leader, state, manifest, firstKept));
        }
    }

    /// Makes room in a full store: a snapshot replaces all entries but the last.
    ///
    /// @return false if there was nothing to remove
    boolean shrink(Leader leader) throws IOException, InterruptedException {
        if (uploading != null) {
            uploading.join();
        }
        if (reader.applied() <= shrunkAt + 1) { // one entry only opens a term
            return false;
        }
        byte[] state = replica.snapshot();
        upload(leader, state, describe(state), reader.applied());
        shrunkAt = reader.applied();
        return true;
    }

    private Manifest describe(byte[] state) {
        Manifest manifest = new Manifest(
                reader.applied(),
                reader.last().id(),
                Math.ceilDiv(state.length, PART_BYTES),
                LogFormat.checksum(state, state.length));
        reader.snapshotTaken(manifest.index(), manifest.parts());
        return manifest;
    }

    private void uploadOrWarn(Leader leader, byte[] state, Manifest manifest, long firstKept) {
        try {
            upload(leader, state, manifest, firstKept);
        } catch (IOException e) {
            if (!isClosed.getAsBoolean()) {
                LOG.warn(
                        "a snapshot of coordination was not stored, so its log grows until the next one: {}",
                        e.getMessage());
            }
        }
    }

    private void upload(Leader leader, byte[] state, Manifest manifest, long firstKept) throws IOException {
        for (int part = 0; part < manifest.parts(); part++) {
            byte[] content =
                    Arrays.copyOfRange(state, part * PART_BYTES, Math.min(state.length, (part + 1) * PART_BYTES));
            if (!log.putPart(leader, manifest.snapshot(), part, content)) {
                return;
            }
        }
        var _ = log.commitSnapshot(leader, manifest.snapshot(), manifest.bytes(), firstKept);
    }
}
