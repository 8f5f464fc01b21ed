package dev.hypha.graph.internal.engine;

import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.DoubleVertexProgram;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.LongVertexProgram;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.edges.LongIndex;
import dev.hypha.spi.StableHash;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists what the values of a program depend on: its kind, its class and its fields. Each trait is a word that is the
/// same in every process. Texts and collections are hashed, since they may be secret or large. Objects of other
/// libraries, such as connections and loggers, do not count.
final class ProgramTraits {
    /// No field can have these names.
    private static final String KIND = "@kind";

    private static final String CLASS = "@class";

    private static final String HASHED = "#";
    private static final int DEPTH_MAX = 5;
    private static final Map<ValueType<?>, String> TYPES =
            Map.of(ValueType.LONG, "long", ValueType.DOUBLE, "double", ValueType.LONGS, "longs");

    /// The first two names of the program's package.
    private final List<String> domain;

    private ProgramTraits(GraphProgram program) {
        domain = domainOf(program);
    }

    private static List<String> domainOf(Object value) {
        return Stream.of(value.getClass().getPackageName().split("\\.", -1))
                .limit(2)
                .toList();
    }

    static Map<String, String> of(GraphProgram program) {
        Map<String, String> traits = new LinkedHashMap<>();
        traits.put(KIND, kindOf(program));
        if (!program.getClass().isAnonymousClass() && !program.getClass().isHidden()) {
            traits.put(CLASS, program.getClass().getName());
        }
        ProgramTraits words = new ProgramTraits(program);
        fieldsOf(program).forEach((name, value) -> traits.put(name, words.wordOf(value)));
        return traits;
    }

    static String describeChange(String name, String before, String now) {
        if (name.equals(KIND) || name.equals(CLASS)) {
            return "a " + ProgramIdentity.describeStored(before) + " has made it, and this program is a "
                    + ProgramIdentity.describeStored(now);
        }
        String how = before.startsWith(HASHED) || now.startsWith(HASHED)
                ? " had another value"
                : " was " + before + ", and is " + now;
        return "the program's " + name + how + ". If that changes no value, name it in changeableParameters()";
    }

    private static String kindOf(GraphProgram program) {
        return switch (program) {
            case DoubleVertexProgram _ -> "DoubleVertexProgram";
            case LongVertexProgram _ -> "LongVertexProgram";
            case DoubleRelaxation _ -> "DoubleRelaxation";
            case LongRelaxation _ -> "LongRelaxation";
            case VertexProgram<?, ?> it ->
                "VertexProgram<" + nameOf(it.valueType()) + "," + nameOf(it.messageType()) + ">";
        };
    }

    private static String nameOf(@Nullable ValueType<?> type) {
        return type == null ? "own" : TYPES.getOrDefault(type, "own");
    }

    private static Map<String, @Nullable Object> fieldsOf(Object owner) {
        Map<String, @Nullable Object> fields = new TreeMap<>();
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT | Modifier.VOLATILE)) == 0
                        && field.trySetAccessible()) {
                    try {
                        fields.putIfAbsent(field.getName(), field.get(owner));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(field + " was made accessible", e);
                    }
                }
            }
        }
        return fields;
    }

    private String wordOf(@Nullable Object value) {
        return isPlain(value) && !(value instanceof Character)
                ? String.valueOf(value)
                : HASHED + Long.toHexString(hashOf(value, DEPTH_MAX));
    }

    private static boolean isPlain(@Nullable Object value) {
        return value == null
                || MethodType.methodType(value.getClass()).hasWrappers()
                || value instanceof BigDecimal
                || value instanceof BigInteger;
    }

    private long hashOf(@Nullable Object value, int depth) {
        if (value == null || isPlain(value)) {
            return StableHash.of(String.valueOf(value));
        } else if (depth == 0) {
            return 0;
        }
        ToLongFunction<@Nullable Object> inner = each -> LongIndex.mix(hashOf(each, depth - 1));
        return switch (value) {
            case String _, Path _, UUID _, TemporalAccessor _, TemporalAmount _, BitSet _ ->
                StableHash.of(value.toString());
            case Enum<?> constant -> StableHash.of(constant.name());
            case Optional<?> optional -> inner.applyAsLong(optional.orElse(null));
            case List<?> list -> inOrder(list.stream().mapToLong(inner));
            case Collection<?> unordered -> unordered.stream().mapToLong(inner).sum();
            case Map<?, ?> map -> inner.applyAsLong(map.entrySet());
            case Map.Entry<?, ?> entry ->
                inOrder(LongStream.of(inner.applyAsLong(entry.getKey()), inner.applyAsLong(entry.getValue())));
            case Object _
            when value.getClass().isArray() ->
                inOrder(IntStream.range(0, Array.getLength(value))
                        .mapToLong(at -> inner.applyAsLong(Array.get(value, at))));
            default ->
                isOfApplication(value)
                        ? inOrder(fieldsOf(value).values().stream().mapToLong(inner))
                        : 0;
        };
    }

    private boolean isOfApplication(Object value) {
        return value instanceof Record
                || value instanceof GraphProgram
                || value.getClass().isHidden()
                || domainOf(value).equals(domain);
    }

    private static long inOrder(LongStream hashes) {
        return hashes.reduce(1, (all, next) -> LongIndex.mix(all) + next);
    }
}
