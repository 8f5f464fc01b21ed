package dev.hypha.core.internal.callee;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The outcomes of the last idempotency keys of a node, limited in number and in bytes. Not thread-safe.
///
/// Over the limit in bytes, the oldest outcomes are dropped but their keys stay, so that a repeated call fails instead
/// of running again. Results are kept encoded: only so is their size known.
///
/// The fields of exceptions have the same limit for themselves. Over it, the oldest failures lose only their fields.
public final class KeyMemory {
    public static final int KEYS_MAX = 10_000;
    /// Smaller outcomes are never dropped, as that would free little.
    private static final int SMALL_BYTES_MAX = 256;

    private static final int FRAME_BYTES = 64;
    private static final int FIELD_BYTES = 96;

    private final long bytesMax;
    /// The least recently used come first, here and in [#large].
    private final SequencedMap<Key, Remembered> outcomes = new LinkedHashMap<>();

    private final SequencedSet<Key> large = new LinkedHashSet<>();
    private long bytes;

    /// The sizes of the fields of failures, the least recently used first.
    private final SequencedMap<Key, Long> withFields = new LinkedHashMap<>();

    private long fieldBytes;

    public record Key(long functionId, String text) {}

    /// How the run of a key has ended.
    public sealed interface Remembered {
        /// Returns the result for another call.
        ///
        /// @throws CallRefusedException with the failure, if there is no result
        @Nullable
        Object read(FunctionDescriptor<?, ?> function, ValueCodec values, NodeId node);

        /// The approximate memory that it takes.
        long bytes();

        /// The number of the attempt that has failed; 0 after a success.
        int failedAttempt();
    }

    @SuppressWarnings("ArrayRecordComponent") // nobody compares or changes it
    private record Result(byte[] encoded) implements Remembered {
        @Override
        public @Nullable Object read(FunctionDescriptor<?, ?> function, ValueCodec values, NodeId node) {
            try {
                return function.readResult(new WireReader(values, ByteBuffer.wrap(encoded)));
            } catch (RuntimeException | Error e) {
                throw new CallRefusedException(OutcomeFrame.unreadableResult(function, e));
            }
        }

        @Override
        public long bytes() {
            return encoded.length;
        }

        @Override
        public int failedAttempt() {
            return 0;
        }
    }

    private record Failed(Failure failure, long bytes, int failedAttempt) implements Remembered {
        @Override
        public Object read(FunctionDescriptor<?, ?> function, ValueCodec values, NodeId node) {
            throw new CallRefusedException(failure);
        }
    }

    private record Dropped(int failedAttempt) implements Remembered {
        @Override
        public Object read(FunctionDescriptor<?, ?> function, ValueCodec values, NodeId node) {
            throw new CallRefusedException(new Failure.Incompatible(
                    "HYP-CALL-016",
                    "a call of " + function.name() + " with this idempotency key has "
                            + (failedAttempt == 0 ? "succeeded" : "failed") + " on node " + node
                            + ", which had no room to keep its outcome, and does not run it again; return less, give the"
                            + " node a larger heap, or use a new key",
                    true));
        }

        @Override
        public long bytes() {
            return 0;
        }
    }

    public KeyMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Encodes a result. Any thread may call this.
    public Remembered result(FunctionDescriptor<?, ?> function, ValueCodec values, @Nullable Object value) {
        try {
            WireWriter out = new WireWriter(values, ByteBuffer.allocate(SMALL_BYTES_MAX));
            OutcomeFrame.writeResult(function, value, out);
            int size = out.buffer().position();
            return size > bytesMax
                    ? new Dropped(0)
                    : new Result(Arrays.copyOf(out.buffer().array(), size));
        } catch (RuntimeException | Error e) {
            return new Dropped(0);
        }
    }

    public static Remembered failure(Failure failure, int attempt) {
        return new Failed(failure, failure instanceof Failure.Threw threw ? bytesOf(threw.thrown()) : 0, attempt);
    }

    private static long bytesOf(ThrowableData thrown) {
        return 2L * thrown.message().length()
                + (long) FRAME_BYTES * thrown.frames().size()
                + thrown.cause().map(KeyMemory::bytesOf).orElse(0L)
                + thrown.suppressed().stream().mapToLong(KeyMemory::bytesOf).sum();
    }

    @Nullable
    public Remembered get(Key key) {
        @Nullable Remembered known = outcomes.get(key);
        if (known != null) {
            put(key, known);
        }
        return known;
    }

    public void put(Key key, Remembered outcome) {
        remove(key);
        outcomes.put(key, outcome);
        if (outcome instanceof Failed failed && failed.failure instanceof Failure.Threw threw) {
            addFields(key, fieldBytesOf(threw.thrown()));
        }
        if (outcome.bytes() > SMALL_BYTES_MAX) {
            large.add(key);
            bytes += outcome.bytes();
        }
        if (outcomes.size() > KEYS_MAX) {
            remove(outcomes.sequencedKeySet().getFirst());
        }
        while (bytes > bytesMax) {
            outcomes.computeIfPresent(large.removeFirst(), (_, oldest) -> {
                bytes -= oldest.bytes();
                return new Dropped(oldest.failedAttempt());
            });
        }
    }

    private static long fieldBytesOf(ThrowableData thrown) {
        return thrown.fields().entrySet().stream()
                        .mapToLong(each -> (long) FIELD_BYTES
                                + each.getKey().length()
                                + each.getValue().length())
                        .sum()
                + thrown.cause().map(KeyMemory::fieldBytesOf).orElse(0L)
                + thrown.suppressed().stream()
                        .mapToLong(KeyMemory::fieldBytesOf)
                        .sum();
    }

    private void addFields(Key key, long size) {
        withFields.put(key, size);
        fieldBytes += size;
        while (fieldBytes > bytesMax) {
            Key oldest = withFields.sequencedKeySet().getFirst();
            forgetFields(oldest);
            if (outcomes.get(oldest) instanceof Failed failed) {
                outcomes.put(
                        oldest, new Failed(ThrownFields.without(failed.failure), failed.bytes, failed.failedAttempt));
            }
        }
    }

    private void forgetFields(Key key) {
        fieldBytes -= Objects.requireNonNullElse(withFields.remove(key), 0L);
    }

    private void remove(Key key) {
        forgetFields(key);
        @Nullable Remembered removed = outcomes.remove(key);
        if (removed != null && large.remove(key)) {
            bytes -= removed.bytes();
        }
    }
}
