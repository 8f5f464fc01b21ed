package dev.hypha.stream;

import java.time.Instant;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/// A field of an [Event]. It can stand wherever a step takes a function of the event. Unlike a lambda it has a name and
/// a type, so a step can read it from [Columns] without creating the events.
public sealed class Column<E, V> implements Function<E, V> {
    private final String name;
    private final DataType<V> type;
    private final Function<E, V> getter;

    /// Describes the field of a record that has this name.
    public Column(String name, DataType<V> type, Function<E, V> getter) {
        this.name = name;
        this.type = type;
        this.getter = getter;
    }

    /// The name of the field.
    public String name() {
        return name;
    }

    /// The type of the field.
    public DataType<V> type() {
        return type;
    }

    @Override
    public V apply(E event) {
        return getter.apply(event);
    }

    /// A field of the type `long` or `int`.
    public static final class OfLong<E> extends Column<E, Long> implements ToLongFunction<E>, ToDoubleFunction<E> {
        private final ToLongFunction<E> number;

        /// Describes the field of a record that has this name.
        public OfLong(String name, ToLongFunction<E> getter) {
            super(name, DataType.of(Long.class), getter::applyAsLong);
            this.number = getter;
        }

        @Override
        public long applyAsLong(E event) {
            return number.applyAsLong(event);
        }

        @Override
        public double applyAsDouble(E event) {
            return (double) number.applyAsLong(event);
        }
    }

    /// A field of the type `double`.
    public static final class OfDouble<E> extends Column<E, Double> implements ToDoubleFunction<E> {
        private final ToDoubleFunction<E> number;

        /// Describes the field of a record that has this name.
        public OfDouble(String name, ToDoubleFunction<E> getter) {
            super(name, DataType.of(Double.class), getter::applyAsDouble);
            this.number = getter;
        }

        @Override
        public double applyAsDouble(E event) {
            return number.applyAsDouble(event);
        }
    }

    /// A field of the type [Instant]. As a number, it is milliseconds since 1970.
    public static final class OfTime<E> extends Column<E, Instant> implements ToLongFunction<E> {
        /// Describes the field of a record that has this name.
        public OfTime(String name, Function<E, Instant> getter) {
            super(name, DataType.of(Instant.class), getter);
        }

        @Override
        public long applyAsLong(E event) {
            return apply(event).toEpochMilli();
        }
    }
}
