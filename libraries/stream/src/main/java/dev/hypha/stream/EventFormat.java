package dev.hypha.stream;

import dev.hypha.text.Options;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// How the fields of events are written in JSON or CSV, where that differs from the record. Immutable.
///
/// ```java
/// EventFormat format = EventFormat.DEFAULT.timeUnit(TimeUnit.SECONDS).field("at", "@timestamp");
/// job.source("views", JsonLines.in(Path.of("views")).values(format));
/// ```
public final class EventFormat {
    /// Fields have the record's names. Times are ISO 8601, or milliseconds since 1970.
    public static final EventFormat DEFAULT =
            new EventFormat(Optional.empty(), Optional.empty(), Optional.empty(), Map.of());

    private static final Map<String, TimeUnit> UNITS = Map.of(
            "s",
            TimeUnit.SECONDS,
            "ms",
            TimeUnit.MILLISECONDS,
            "us",
            TimeUnit.MICROSECONDS,
            "ns",
            TimeUnit.NANOSECONDS);

    private final Optional<TimeUnit> unit;
    private final Optional<String> pattern;
    private final Optional<ZoneId> zone;
    private final Map<String, String> names;

    private EventFormat(
            Optional<TimeUnit> unit, Optional<String> pattern, Optional<ZoneId> zone, Map<String, String> names) {
        this.unit = unit;
        this.pattern = pattern;
        this.zone = zone;
        this.names = names;
    }

    /// Reads the options `time-unit`, `time-pattern`, `time-zone` and `fields` of a source in a job file.
    public static EventFormat of(Options options) {
        EventFormat format = DEFAULT;
        String unit = options.text("time-unit", "ms");
        Optional<TimeUnit> known = UNITS.entrySet().stream()
                .filter(each -> unit.equalsIgnoreCase(each.getKey())
                        || unit.equalsIgnoreCase(each.getValue().name()))
                .map(Map.Entry::getValue)
                .findAny();
        if (known.isEmpty()) {
            options.problem(
                    "time-unit", "must be seconds, milliseconds, microseconds or nanoseconds, was '" + unit + "'");
        }
        format = known.filter(_ -> options.value("time-unit").isPresent())
                .map(format::timeUnit)
                .orElse(format);
        String pattern = options.text("time-pattern", "");
        format = pattern.isEmpty() ? format : format.timePattern(pattern);
        String zone = options.text("time-zone", "");
        try {
            format = zone.isEmpty() ? format : format.timeZone(ZoneId.of(zone));
        } catch (DateTimeException e) {
            options.problem("time-zone", "must be a zone such as Europe/Berlin, UTC or +02:00, was '" + zone + "'");
        }
        for (Map.Entry<String, Object> field : options.map("fields").entrySet()) {
            format = format.field(field.getKey(), field.getValue().toString());
        }
        return format;
    }

    /// Sets the unit of times that are numbers since 1970. Seconds may have decimals.
    public EventFormat timeUnit(TimeUnit unit) {
        return new EventFormat(Optional.of(unit), pattern, zone, names);
    }

    /// Sets a pattern of `DateTimeFormatter` for dates and times, such as `dd/MMM/yyyy:HH:mm:ss Z`. Names of months are
    /// English. Values that do not match it may still be ISO 8601.
    ///
    /// @throws IllegalArgumentException if it is no pattern
    public EventFormat timePattern(String pattern) {
        try {
            var _ = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the time-pattern must be one such as dd.MM.yyyy HH:mm:ss, was '" + pattern + "': "
                            + e.getMessage(),
                    e);
        }
        return new EventFormat(unit, Optional.of(pattern), zone, names);
    }

    /// Sets the zone of times that name none. Of an hour that occurs twice, they then mean the first.
    public EventFormat timeZone(ZoneId zone) {
        return new EventFormat(unit, pattern, Optional.of(zone), names);
    }

    /// Reads a field of the event's record from a field or column with another name.
    public EventFormat field(String inRecord, String inData) {
        Map<String, String> more = new HashMap<>(names);
        more.put(inRecord, inData);
        return new EventFormat(unit, pattern, zone, Map.copyOf(more));
    }

    /// The unit of times that are numbers.
    public TimeUnit timeUnit() {
        return unit.orElse(TimeUnit.MILLISECONDS);
    }

    /// Whether that unit was set.
    public boolean hasTimeUnit() {
        return unit.isPresent();
    }

    /// The pattern of dates and times, if one is set.
    public Optional<String> timePattern() {
        return pattern;
    }

    /// The zone of times that name none, if one is set.
    public Optional<ZoneId> timeZone() {
        return zone;
    }

    /// The names in the data, for the fields of a type that have another one there.
    ///
    /// @throws IllegalArgumentException if the type lacks one of the fields
    public Map<String, String> namesIn(Class<?> type) {
        List<String> fields = Stream.ofNullable(type.getRecordComponents())
                .flatMap(Stream::of)
                .map(RecordComponent::getName)
                .toList();
        for (String name : names.keySet()) {
            if (!fields.contains(name)) {
                throw new IllegalArgumentException(type.getSimpleName() + " has no field '" + name + "', only " + fields
                        + "; correct the option 'fields'");
            }
        }
        return names;
    }
}
