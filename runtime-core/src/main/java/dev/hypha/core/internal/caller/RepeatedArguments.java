package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.code.Isolation;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.NodeLog;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Warns once for each function whose calls send an equal large argument again and again. Thread safe.
///
/// It hashes the arguments of a few large calls, at growing distances, and keeps no argument.
public final class RepeatedArguments {
    /// Smaller arguments are not worth sharing.
    public static final int BYTES_MIN = 100_000;

    private static final int FIRST_SAMPLE_CALLS = 4;
    private static final long FIRST_SAMPLE_BYTES = 4_000_000;
    private static final int SAMPLE_DISTANCE_MAX = 512;
    private static final int FINGERPRINTS_KEPT = 32;

    /// Two could be a call and its speculative copy.
    private static final int EQUAL_SAMPLES = 3;

    /// Objects are encoded once more for their hash, which must not fill the heap.
    private static final long ENCODED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 32;

    private final Map<String, Samples> byFunction = new ConcurrentHashMap<>();

    private record Fingerprint(String parameter, long bytes, long hash) {}

    private static final class Samples {
        private final Queue<Fingerprint> recent = new ArrayDeque<>();
        private long calls;
        private long bytes;
        private long nextSample = FIRST_SAMPLE_CALLS;
        private boolean isOver;

        Samples(String function) {
            isOver = FunctionNames.isInternal(function);
        }

        /// Counts a call, and returns whether it is a sample.
        synchronized boolean takes(int callBytes) {
            calls++;
            bytes += callBytes;
            if (isOver || calls < nextSample || bytes < FIRST_SAMPLE_BYTES) {
                return false;
            }
            nextSample = calls + Math.min(calls, SAMPLE_DISTANCE_MAX);
            return true;
        }

        /// Returns true at most once.
        synchronized boolean findsRepeated(Fingerprint argument) {
            if (isOver) {
                return false;
            }
            if (recent.size() == FINGERPRINTS_KEPT) {
                recent.remove();
            }
            recent.add(argument);
            isOver = Collections.frequency(recent, argument) == EQUAL_SAMPLES;
            return isOver;
        }
    }

    /// Takes the arguments of a large call when they are first encoded, on the thread and with the codec that did it.
    ///
    /// @param arguments the record that has them
    /// @param bytes their encoded size
    public void sent(String function, Object arguments, int bytes, ValueCodec codec) {
        Samples samples = byFunction.computeIfAbsent(function, Samples::new);
        if (!samples.takes(bytes) || !(arguments instanceof Record)) {
            return;
        }
        for (Field parameter : arguments.getClass().getDeclaredFields()) {
            @Nullable Fingerprint argument = fingerprint(parameter, arguments, bytes, codec);
            if (argument != null && argument.bytes >= BYTES_MIN && samples.findsRepeated(argument)) {
                NodeLog.of(RepeatedArguments.class)
                        .warn("HYP-CALL-022 calls of " + function + " send the same " + argument.bytes / 1000
                                + " KB again and again, as the argument '" + argument.parameter
                                + "'. Pass a shared value instead, which each worker receives once:"
                                + " see Sharing.of(runtime) in docs/shared-values.md");
            }
        }
    }

    private static @Nullable Fingerprint fingerprint(
            Field parameter, Object arguments, int callBytes, ValueCodec codec) {
        if (parameter.getType().isPrimitive() || Modifier.isStatic(parameter.getModifiers())) {
            return null;
        }
        String name = parameter.getName();
        try {
            parameter.setAccessible(true);
            return switch (parameter.get(arguments)) {
                case null -> null;
                case byte[] bytes -> ofBytes(name, ByteBuffer.wrap(bytes));
                case String text -> new Fingerprint(name, text.length(), text.hashCode());
                case int[] all -> new Fingerprint(name, (long) Integer.BYTES * all.length, Arrays.hashCode(all));
                case long[] all -> new Fingerprint(name, (long) Long.BYTES * all.length, Arrays.hashCode(all));
                case float[] all -> new Fingerprint(name, (long) Float.BYTES * all.length, Arrays.hashCode(all));
                case double[] all -> new Fingerprint(name, (long) Double.BYTES * all.length, Arrays.hashCode(all));
                case Object _ when callBytes > ENCODED_BYTES_MAX -> null;
                case Object value -> {
                    WireWriter out = Isolation.writer(codec);
                    out.writeValue(value);
                    yield ofBytes(name, out.buffer().flip());
                }
            };
        } catch (IllegalAccessException | RuntimeException | OutOfMemoryError e) {
            return null; // as in a module that is not open; a hint must not fail the call
        }
    }

    private static Fingerprint ofBytes(String parameter, ByteBuffer content) {
        int bytes = content.remaining();
        CRC32C hash = new CRC32C();
        hash.update(content);
        return new Fingerprint(parameter, bytes, hash.getValue());
    }
}
