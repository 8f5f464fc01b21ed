package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.ledger.Roster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Ends cells after a time, without a common clock. Each member measures the time since it applied the start of a
/// timer, and reports when it has passed. More than a third of the weight includes an honest member, so no timer ends
/// early; and the honest ones have more than that, so each timer ends.
public final class Timers {
    private static final String PREFIX = "t/";
    private static final String LAST = "last-timer";
    private static final RecordCodec<Timer> CODEC = new RecordCodec<>(Timer.class);
    private static final int REPORT_MAX = 5000;
    private static final long REPEAT_MILLIS = 3000;

    private final ChangedCells changes;
    private final LongSupplier clock;
    private final Map<String, Timer> byCell = new HashMap<>();
    private final Map<Long, String> cellOf = new HashMap<>();
    private final Map<Long, Alarm> alarmOf = new HashMap<>();
    private final NavigableSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::at).thenComparingLong(Alarm::number));
    private long last;

    /// A running timer, and the members that have seen its time pass.
    ///
    /// @param number new with each start, so that a report cannot outlive a renewal
    public record Timer(long number, Duration time, List<String> reporters) {}

    /// When this member reports. It is no part of the state.
    private record Alarm(long at, long number) {}

    Timers(StoredCells stored, ChangedCells changes, LongSupplier clock) {
        this.changes = changes;
        this.clock = clock;
        last = stored.number(LAST);
        stored.below(PREFIX, (cell, bytes) -> add(cell, CODEC.decode(bytes)));
    }

    void start(String cell, Duration time) {
        stop(cell);
        Timer timer = new Timer(++last, time, List.of());
        add(cell, timer);
        changes.put(PREFIX + cell, () -> CODEC.encode(timer));
        changes.putNumber(LAST, last);
    }

    private void add(String cell, Timer timer) {
        byCell.put(cell, timer);
        cellOf.put(timer.number, cell);
        setAlarm(new Alarm(clock.getAsLong() + timer.time.toMillis(), timer.number));
    }

    private void setAlarm(Alarm alarm) {
        alarmOf.put(alarm.number, alarm);
        alarms.add(alarm);
    }

    void stop(String cell) {
        @Nullable Timer timer = byCell.remove(cell);
        if (timer != null) {
            cellOf.remove(timer.number);
            alarms.remove(Objects.requireNonNull(alarmOf.remove(timer.number)));
            changes.remove(PREFIX + cell);
        }
    }

    /// Counts a report, and returns the cell if its timer has ended.
    Optional<String> report(String author, long number, Roster roster) {
        @Nullable String cell = cellOf.get(number);
        if (cell == null) {
            return Optional.empty();
        }
        Timer timer = Objects.requireNonNull(byCell.get(cell));
        List<String> reporters = Stream.concat(timer.reporters.stream(), Stream.of(author))
                .distinct()
                .toList();
        if (3 * roster.weightOf(reporters) > roster.weight()) {
            stop(cell);
            return Optional.of(cell);
        }
        Timer reported = new Timer(number, timer.time, reporters);
        byCell.put(cell, reported);
        changes.put(PREFIX + cell, () -> CODEC.encode(reported));
        return Optional.empty();
    }

    /// The timers that this member should report now. A report can be lost, so they come again until they end.
    List<Long> due() {
        long now = clock.getAsLong();
        List<Long> due = new ArrayList<>();
        while (due.size() < REPORT_MAX && !alarms.isEmpty() && alarms.first().at < now) {
            long number = alarms.removeFirst().number;
            due.add(number);
            setAlarm(new Alarm(now + REPEAT_MILLIS, number));
        }
        return due;
    }
}
