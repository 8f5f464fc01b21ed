package dev.hypha.blobs.internal.kept;

import dev.hypha.DataFile;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that a value takes, from samples of its collections.
public final class ObjectSizes {
    private static final int HEADER = 16;
    private static final int POINTER = 4;

    /// For an entry of a set or a map, and for an object of the JDK.
    private static final int NODE = 40;

    private static final int FILE = 400;
    private static final int SAMPLES_AT_TOP = 128;
    private static final int DEPTH_MAX = 64;
    private static final int VISITS_MAX = 200_000;

    /// G1 gives whole regions of at least this size to an array of more than half of one.
    private static final int REGION = 1 << 20;

    private static final int CHARS_SAMPLED = 16;
    private static final char LATIN_1_MAX = 0xff;

    private record Layout(long bytes, List<Field> references) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            long bytes = HEADER;
            List<Field> references = new ArrayList<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    if (!java.lang.reflect.Modifier.isStatic(field.getModifiers())) {
                        bytes += widthOf(field.getType());
                        if (!field.getType().isPrimitive() && field.trySetAccessible()) {
                            references.add(field);
                        }
                    }
                }
            }
            return new Layout(bytes, references);
        }
    };

    private int visits;

    private ObjectSizes() {}

    public static long estimate(@Nullable Object value) {
        // An object that occurs several times counts each time.
        return (long) Math.min(new ObjectSizes().of(value, SAMPLES_AT_TOP, 0), (double)
                Runtime.getRuntime().maxMemory());
    }

    private double of(@Nullable Object value, int samples, int depth) {
        if (++visits > VISITS_MAX || depth > DEPTH_MAX) {
            return NODE;
        }
        return switch (value) {
            case null -> 0;
            case Enum<?> _, Boolean _ -> 0;
            case String text -> NODE + text.length() * (isLatin1(text) ? 1.0 : 2.0);
            case Object[] array -> elements(Arrays.asList(array), POINTER, samples, depth);
            case Object array
            when array.getClass().isArray() ->
                ofArray((double) Array.getLength(array)
                        * widthOf(array.getClass().componentType()));
            case Collection<?> all -> elements(all, all instanceof RandomAccess ? POINTER : NODE, samples, depth);
            case Map<?, ?> map ->
                elements(map.keySet(), NODE, samples, depth) + elements(map.values(), 0, samples, depth);
            case Optional<?> optional -> HEADER + of(optional.orElse(null), samples, depth + 1);
            case DataFile _ -> FILE; // which leads to all files of its scope
            case BitSet bits -> NODE + bits.size() / (double) Byte.SIZE;
            case ByteBuffer buffer -> NODE + buffer.capacity();
            case BigInteger number -> NODE + number.bitLength() / (double) Byte.SIZE;
            default -> fields(value, samples, depth);
        };
    }

    private static boolean isLatin1(String text) {
        for (int i = Math.min(text.length(), CHARS_SAMPLED) - 1; i >= 0; i--) {
            if (text.charAt(i) > LATIN_1_MAX) {
                return false;
            }
        }
        return true;
    }

    private static double ofArray(double bytes) {
        return 2 * bytes < REGION ? HEADER + bytes : Math.ceil((HEADER + bytes) / REGION) * REGION;
    }

    private static int widthOf(Class<?> type) {
        return switch (type.getName()) {
            case "byte", "boolean" -> Byte.BYTES;
            case "short", "char" -> Short.BYTES;
            case "long", "double" -> Long.BYTES;
            default -> Integer.BYTES;
        };
    }

    private double elements(Collection<?> all, int bytesOfPlace, int samples, int depth) {
        int count = Math.min(all.size(), samples);
        Iterator<?> first = all.iterator();
        double sum = 0;
        for (int i = 0; i < count; i++) {
            @Nullable
            Object sample = all instanceof List<?> list && list instanceof RandomAccess
                    ? list.get((int) ((long) i * list.size() / count))
                    : first.next();
            sum += of(sample, Math.max(2, samples / 4), depth + 1);
        }
        return NODE + all.size() * (bytesOfPlace + sum / Math.max(1, count));
    }

    private double fields(Object value, int samples, int depth) {
        Layout layout = LAYOUTS.get(value.getClass());
        double bytes = (double) layout.bytes;
        for (Field each : layout.references) {
            try {
                bytes += of(each.get(value), samples, depth + 1);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("it was made accessible", e);
            }
        }
        return bytes;
    }
}
