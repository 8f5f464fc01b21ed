package dev.hypha.core.internal.remember;

import dev.hypha.Shared;
import dev.hypha.core.internal.reach.Hashes;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Records;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Writes equal values as equal bytes in every JVM, for hashing. The real codec does not: it names the class of a list,
/// and follows the order of `Set.of`, which changes with each start.
///
/// @param leaves writes all that is not a record, an array of objects, or a container of the JDK
/// @param isUnordered tells the sets and maps whose order does not count
public record CanonicalValues(ValueCodec leaves, Predicate<Object> isUnordered) implements ValueCodec {
    private static final int FIRST_BYTES = 128;

    /// With their views. The order of an enum's set or map follows from its elements.
    private static final Pattern UNORDERED = Pattern.compile(
            "java\\.util\\.(HashSet|(Identity|Weak|concurrent\\.Concurrent)?HashMap|Hashtable|Properties"
                    + "|ImmutableCollections|EnumMap|(Regular|Jumbo)EnumSet)(\\$.*)?");

    /// The SHA-256 of what an action writes.
    ByteBuffer hash(Consumer<WireWriter> writing) {
        WireWriter out = new WireWriter(this, ByteBuffer.allocate(FIRST_BYTES));
        writing.accept(out);
        MessageDigest digest = Hashes.sha256();
        digest.update(out.buffer().flip());
        return ByteBuffer.wrap(digest.digest());
    }

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        switch (value) {
            case null -> out.writeString("null");
            case String text -> {
                out.writeString("string");
                out.writeString(text);
            }
            case Shared<?> shared ->
                writeInOrder("shared", List.of(SharedValues.find().contentOf(shared)), out);
            case Record record -> writeRecord(record, out);
            case Object[] array -> writeInOrder(array.getClass().getName(), Arrays.asList(array), out);
            case Object other when mayHaveMoreThanElements(other) -> writeLeaf(other, out);
            case Set<?> set when isUnordered.test(set) -> writeInAnyOrder("set", set, out);
            case Map<?, ?> map when isUnordered.test(map) -> writeInAnyOrder("map", map.entrySet(), out);
            case Set<?> set -> writeInOrder("ordered set", set, out);
            case Map<?, ?> map -> writeInOrder("ordered map", map.entrySet(), out);
            case Collection<?> list -> writeInOrder("list", list, out);
            case Map.Entry<?, ?> entry -> writeInOrder("entry", Arrays.asList(entry.getKey(), entry.getValue()), out);
            case Optional<?> optional ->
                writeInOrder("optional", optional.stream().toList(), out);
            default -> writeLeaf(value, out);
        }
    }

    /// Whether it is a set or map that is known to keep no order. A wrapper does not show what it wraps.
    static boolean hasNoOrder(Object value) {
        return switch (value) {
            case SequencedSet<?> _, SequencedMap<?, ?> _ -> false;
            case Set<?> set when set.size() < 2 -> true;
            case Map<?, ?> map when map.size() < 2 -> true;
            case Set<?> _, Map<?, ?> _ ->
                UNORDERED.matcher(value.getClass().getName()).matches();
            default -> false;
        };
    }

    /// The rule of the first format of results, which leaves out the order of wrappers too.
    static boolean isNotSequenced(Object value) {
        return !(value instanceof SequencedSet || value instanceof SequencedMap);
    }

    /// Such as a comparator, defaults, or the fields of a class that is not the JDK's.
    private static boolean mayHaveMoreThanElements(Object value) {
        return switch (value) {
            case SortedSet<?> set when set.comparator() != null -> true;
            case SortedMap<?, ?> map when map.comparator() != null -> true;
            case Properties _, Queue<?> _ -> true;
            default -> value.getClass().getClassLoader() != null;
        };
    }

    private void writeRecord(Record record, WireWriter out) {
        int begin = out.buffer().position();
        try {
            writeInOrder(record.getClass().getName(), Arrays.asList(Records.values(record)), out);
        } catch (ReflectiveOperationException | WireException e) {
            // Its module is closed, or only its own WireCodec can write its components.
            out.buffer().position(begin);
            writeLeaf(record, out);
        }
    }

    private void writeInOrder(String kind, Collection<?> elements, WireWriter out) {
        out.writeString(kind);
        out.writeInt(elements.size());
        elements.forEach(each -> write(each, out));
    }

    private void writeInAnyOrder(String kind, Collection<?> elements, WireWriter out) {
        out.writeString(kind);
        out.writeInt(elements.size());
        elements.stream().map(each -> hash(part -> write(each, part))).sorted().forEach(hash -> {
            out.ensure(hash.remaining());
            out.buffer().put(hash);
        });
    }

    private void writeLeaf(Object value, WireWriter out) {
        out.writeString("leaf");
        leaves.write(value, out);
    }

    @Override
    public Object read(WireReader in) {
        throw new UnsupportedOperationException("this form is only hashed");
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return leaves.copy(value);
    }
}
