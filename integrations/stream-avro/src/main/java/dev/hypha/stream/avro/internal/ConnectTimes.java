package dev.hypha.stream.avro.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Optional;
import org.apache.avro.Schema;

/// The dates and times of Debezium and Kafka Connect, which are numbers with a `connect.name` in their schema.
final class ConnectTimes {
    private ConnectTimes() {}

    /// The time that a number stands for, if the event wants one. Events that have it as a number keep that.
    static Optional<Temporal> of(Schema schema, long number, Class<?> wanted) {
        if (!Temporal.class.isAssignableFrom(wanted)) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (schema.getProp("connect.name")) {
                    case "io.debezium.time.Date", "org.apache.kafka.connect.data.Date" -> day(number, wanted);
                    case "io.debezium.time.Time", "org.apache.kafka.connect.data.Time" ->
                        time(number, ChronoUnit.MILLIS);
                    case "io.debezium.time.MicroTime" -> time(number, ChronoUnit.MICROS);
                    case "io.debezium.time.NanoTime" -> time(number, ChronoUnit.NANOS);
                    case "io.debezium.time.Timestamp", "org.apache.kafka.connect.data.Timestamp" ->
                        timestamp(number, ChronoUnit.MILLIS, wanted);
                    case "io.debezium.time.MicroTimestamp" -> timestamp(number, ChronoUnit.MICROS, wanted);
                    case "io.debezium.time.NanoTimestamp" -> timestamp(number, ChronoUnit.NANOS, wanted);
                    case null, default -> null;
                });
    }

    private static Temporal day(long number, Class<?> wanted) {
        return wanted == LocalDate.class ? LocalDate.ofEpochDay(number) : timestamp(number, ChronoUnit.DAYS, wanted);
    }

    private static Temporal time(long number, ChronoUnit unit) {
        return LocalTime.ofNanoOfDay(Duration.of(number, unit).toNanos());
    }

    /// A column without a zone is counted as if it were in UTC.
    private static Temporal timestamp(long number, ChronoUnit unit, Class<?> wanted) {
        Instant instant = Instant.EPOCH.plus(number, unit);
        return wanted == LocalDateTime.class ? LocalDateTime.ofInstant(instant, ZoneOffset.UTC) : instant;
    }
}
