package dev.hypha.stream.internal.driver;

import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.Checkpoint.Latest;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.spi.Source.Supply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Advances the event time of a job: the earliest time of all partitions that are not silent, less their disorder. If
/// all are silent, it is the latest time plus the length of the silence. It never goes back.
final class EventClock {
    /// What holds event time back.
    ///
    /// @param partition empty if the input has no active partition, but has not been silent for long
    record Holder(InputRules input, Optional<Report.OfPartition> partition, Latest latest) {
        long time() {
            return input.isTimed() ? allowed(input, latest) : Long.MIN_VALUE;
        }
    }

    /// Events that are read this soon after their time are current.
    private static final long CURRENT_MILLIS = 60_000;

    private final List<InputRules> inputs;
    private final long uploadMillis;
    private final boolean waitsAfterOldEvents;
    private final Map<String, Latest> latest = new HashMap<>();

    /// The inputs without times that have been read to their current end.
    private final Set<InputRules> loaded = new HashSet<>();

    private long time;
    private Optional<Holder> holder = Optional.empty();
    private boolean hasEnded;
    /// For how long the clock still waits before event time follows it.
    private long clockWait;

    EventClock(Plan plan, Resumption.Point point) {
        this.inputs = plan.inputs();
        this.uploadMillis = uploadMillis(plan);
        this.waitsAfterOldEvents = plan.defaults() == StreamDefaults.CURRENT;
        this.time = point.base().moment().eventTime();
        latest.putAll(point.base().moment().inputs());
        latest.keySet().retainAll(point.kept());
    }

    /// For how long the clock waits for the next upload to a bucket.
    static long uploadMillis(Plan plan) {
        return plan.hasUnknownPauses() ? plan.uploadPause().millis() : 0;
    }

    private static long allowed(InputRules input, Latest latest) {
        return latest.time() == Long.MIN_VALUE ? Long.MIN_VALUE : latest.time() - input.disorder();
    }

    /// Takes the reports of a round that has read.
    void observe(Barrier barrier) {
        long now = barrier.round().now();
        List<Holder> holders = new ArrayList<>();
        List<InputRules> open = new ArrayList<>();
        Latest overall = Latest.NONE;
        long age = Long.MAX_VALUE;
        for (int index = 0; index < inputs.size(); index++) {
            InputRules input = inputs.get(index);
            Report.OfInput report = barrier.input(index);
            Latest newest = latest.getOrDefault(input.step().label(), new Latest(Long.MIN_VALUE, now))
                    .max(report.latest());
            latest.put(input.step().label(), newest);
            if (input.isTimed()) {
                overall = overall.max(new Latest(allowed(input, newest), newest.seenAt()));
                age = Math.min(age, age(input, newest));
            } else if (report.supply() == Supply.CAUGHT_UP) {
                // It has no time to advance by, so it holds event time back only until it is first read to its end.
                loaded.add(input);
            }
            if (report.supply() != Supply.ENDED) {
                open.add(input);
                if (!loaded.contains(input)
                        && (report.slowest().isPresent() || now - newest.seenAt() < input.silence())) {
                    holders.add(new Holder(
                            input,
                            report.slowest(),
                            report.slowest().map(Report.OfPartition::latest).orElse(newest)));
                }
            }
        }
        hasEnded = open.isEmpty();
        // Old events may arrive in portions, and the pause between two says nothing about event time.
        long delay = age <= CURRENT_MILLIS || age == Long.MAX_VALUE ? 0 : age;
        delay = Math.max(delay, uploadMillis);
        long silence = overall.time() == Long.MIN_VALUE ? 0 : now - overall.seenAt();
        clockWait = Math.max(0, delay - silence);
        holder = holders.stream().min(Comparator.comparingLong(Holder::time));
        time = Math.max(
                time, holder.isPresent() ? holder.get().time() : unheld(open, overall, Math.max(0, silence - delay)));
    }

    /// How old the latest event of an input was when it was read.
    private long age(InputRules input, Latest newest) {
        if (newest.time() == Long.MIN_VALUE) {
            return Long.MAX_VALUE;
        }
        return waitsAfterOldEvents && !input.takesAllAsCurrent() ? newest.seenAt() - newest.time() : 0;
    }

    /// @param passed the time by which event time may follow the clock
    private long unheld(List<InputRules> open, Latest overall, long passed) {
        if (hasEnded
                || (inputs.stream().anyMatch(InputRules::isTimed)
                        && open.stream().noneMatch(InputRules::isTimed))) {
            return Long.MAX_VALUE;
        }
        boolean follows = overall.time() != Long.MIN_VALUE && inputs.stream().allMatch(InputRules::followsClock);
        return overall.time() + (follows ? passed : 0);
    }

    long time() {
        return time;
    }

    long clockWait() {
        return clockWait;
    }

    long latestEvent() {
        return latest.values().stream().reduce(Latest.NONE, Latest::max).time();
    }

    Optional<Holder> holder() {
        return holder;
    }

    /// Whether the slowest partition is catching up, so that others can wait for it.
    boolean isCatchingUp() {
        return holder.flatMap(Holder::partition)
                .filter(partition -> partition.supply() == Supply.MORE && partition.moves())
                .isPresent();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    Checkpoint.Moment moment(Round round) {
        return new Checkpoint.Moment(round.number(), round.now(), time, Map.copyOf(latest));
    }
}
