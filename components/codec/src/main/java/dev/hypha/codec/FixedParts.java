package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fixed forms of null, `Optional`, lists and enums.
final class FixedParts {
    private FixedParts() {}

    /// Adds null to a form that lacks it.
    record OrNull(FixedForm present) implements FixedForm {
        @Override
        public String definition() {
            return present.definition().concat("?");
        }

        @Override
        public int depth() {
            return present.depth();
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            out.writeBoolean(value != null);
            if (value != null) {
                present.write(value, out);
            }
        }

        @Override
        public @Nullable Object read(WireReader in, Budget budget) {
            return in.readBoolean() ? present.read(in, budget) : null;
        }
    }

    record OfOptional(FixedForm content) implements FixedForm {
        @Override
        public String definition() {
            return content.definition().concat(" optional");
        }

        @Override
        public int depth() {
            return 1 + content.depth();
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            content.write(((Optional<?>) Objects.requireNonNull(value)).orElse(null), out);
        }

        @Override
        public Object read(WireReader in, Budget budget) {
            return Optional.ofNullable(content.read(in, budget));
        }
    }

    /// An `ArrayList`, or a list of `List.of`; each arrives as its own kind.
    record OfList(FixedForm element) implements FixedForm {
        private static final Set<Class<?>> IMMUTABLE =
                Set.copyOf(List.of(List.of().getClass(), List.of(1).getClass()));

        /// The first element of a value, if that is such a list.
        static @Nullable Object firstOf(@Nullable Object value) {
            return value instanceof List<?> list && fits(list) && !list.isEmpty() ? list.getFirst() : null;
        }

        private static boolean fits(List<?> list) {
            return list.getClass() == ArrayList.class || IMMUTABLE.contains(list.getClass());
        }

        @Override
        public String definition() {
            return element.definition().concat(" list");
        }

        @Override
        public int depth() {
            return 1 + element.depth();
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            List<?> list = (List<?>) Objects.requireNonNull(value);
            if (!fits(list)) {
                throw new IllegalArgumentException("another kind of list");
            }
            int size = list.size();
            out.budget.take(size);
            out.writeBoolean(list instanceof ArrayList);
            out.writeVarInt(size);
            for (int each = 0; each < size; each++) {
                element.write(list.get(each), out);
            }
        }

        @Override
        public Object read(WireReader in, Budget budget) {
            boolean isMutable = in.readBoolean();
            int size = in.readVarInt();
            budget.take(size);
            List<@Nullable Object> list = new ArrayList<>(Math.min(size, in.remaining()));
            for (int each = 0; each < size; each++) {
                list.add(element.read(in, budget));
            }
            return isMutable ? list : list.contains(null) ? list.stream().toList() : List.<Object>of(list.toArray());
        }
    }

    /// A constant by the place of its name among the sorted ones. The class is not initialized before its first value.
    record OfEnum(Class<?> type, List<String> names) implements FixedForm {
        static OfEnum of(Class<?> type) {
            List<String> names = new ArrayList<>();
            for (Field each : type.getFields()) {
                if (each.isEnumConstant()) {
                    names.add(each.getName());
                }
            }
            Collections.sort(names);
            return new OfEnum(type, names);
        }

        @Override
        public String definition() {
            return type.getName().concat(names.toString());
        }

        @Override
        public void write(@Nullable Object value, FixedWriter out) {
            out.writeVarInt(
                    Collections.binarySearch(names, ((Enum<?>) type.cast(Objects.requireNonNull(value))).name()));
        }

        @Override
        @SuppressWarnings({"unchecked", "rawtypes"}) // the class is an enum
        public Object read(WireReader in, Budget budget) {
            return Enum.valueOf((Class) type, names.get(in.readVarInt()));
        }
    }
}
