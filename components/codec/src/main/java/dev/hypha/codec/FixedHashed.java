package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fixed forms of sets and maps. Each arrives as its own kind, and in the order that it has after Fory.
final class FixedHashed {
    private static final byte IMMUTABLE = 0;
    private static final byte HASHED = 1;
    private static final byte LINKED = 2;

    private static final Map<Class<?>, Byte> KINDS = Map.of(
            Set.of().getClass(),
            IMMUTABLE,
            Set.of(1).getClass(),
            IMMUTABLE,
            Map.of().getClass(),
            IMMUTABLE,
            Map.of(1, 1).getClass(),
            IMMUTABLE,
            HashSet.class,
            HASHED,
            HashMap.class,
            HASHED,
            LinkedHashSet.class,
            LINKED,
            LinkedHashMap.class,
            LINKED);

    private FixedHashed() {}

    private static void writeHead(Object value, int size, FixedWriter out) {
        out.budget.takeHashed(size);
        out.writeByte(Objects.requireNonNull(KINDS.get(value.getClass()), "another kind of set or map"));
        out.writeVarInt(size);
    }

    private static byte readKind(WireReader in) {
        byte kind = in.readByte();
        if (kind < IMMUTABLE || kind > LINKED) {
            throw WireErrors.malformed("a set or map is of the unknown kind " + kind);
        }
        return kind;
    }

    record OfSet(FixedForm element) implements FixedForm {
        @Override
        public String definition() {
            return element.definition().concat(" set");
        }

        @Override
        public int depth() {
            return 1 + element.depth();
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            Set<?> set = (Set<?>) Objects.requireNonNull(value);
            writeHead(set, set.size(), out);
            for (Object each : set) {
                element.write(each, out);
            }
        }

        @Override
        public Object read(WireReader in, Budget budget) {
            byte kind = readKind(in);
            int size = in.readVarInt();
            budget.takeHashed(size);
            Set<@Nullable Object> set = kind == HASHED ? new HashSet<>(size) : new LinkedHashSet<>(size);
            for (int each = 0; each < size; each++) {
                set.add(element.read(in, budget));
            }
            return kind == IMMUTABLE ? Set.<Object>of(set.toArray()) : set;
        }
    }

    record OfMap(FixedForm keys, FixedForm values) implements FixedForm {
        @Override
        public String definition() {
            return String.join(" ", keys.definition(), values.definition(), "map");
        }

        @Override
        public int depth() {
            return 1 + Math.max(keys.depth(), values.depth());
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            Map<?, ?> map = (Map<?, ?>) Objects.requireNonNull(value);
            writeHead(map, map.size(), out);
            for (Map.Entry<?, ?> each : map.entrySet()) {
                keys.write(each.getKey(), out);
                values.write(each.getValue(), out);
            }
        }

        @Override
        public Object read(WireReader in, Budget budget) {
            byte kind = readKind(in);
            int size = in.readVarInt();
            budget.takeHashed(size);
            Map<@Nullable Object, @Nullable Object> map =
                    kind == HASHED ? new HashMap<>(size) : new LinkedHashMap<>(size);
            for (int each = 0; each < size; each++) {
                map.put(keys.read(in, budget), values.read(in, budget));
            }
            return kind == IMMUTABLE ? Map.copyOf((Map<?, ?>) map) : map;
        }
    }
}
