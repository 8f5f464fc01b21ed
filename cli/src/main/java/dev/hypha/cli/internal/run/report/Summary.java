package dev.hypha.cli.internal.run.report;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.CallName;
import dev.hypha.spi.internal.TimedCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the calls that the program spawns: by outcome, by worker, and failures by cause. Thread safe.
public final class Summary implements RuntimeListener {
    private static final int CAUSES_SHOWN = 10;
    private static final int INPUTS_SHOWN = 5;
    private static final int EXAMPLE_CHARS_MAX = 300;

    private final Map<OutcomeKind, Long> outcomes = new EnumMap<>(OutcomeKind.class);
    private final Map<String, Long> shares = new TreeMap<>();
    private final Map<String, Failures> causes = new TreeMap<>();
    private final List<CallName> firstFailed = new ArrayList<>();
    private final LongAdder spawned = new LongAdder();
    private final LongAdder retries = new LongAdder();
    private final LongAdder remembered = new LongAdder();
    private final SlowWorkers slowWorkers = new SlowWorkers();
    private long begunNanos;

    private record Failures(String cause, long count, String first) {}

    /// Starts the clock.
    public synchronized void begin() {
        begunNanos = System.nanoTime();
    }

    public void countRemembered() {
        remembered.increment();
    }

    @Override
    public CallListener callSpawned(NodeId caller, JoinHandle<?> handle) {
        if (FunctionInfo.isInternal(handle.call().function().name())) {
            return CallListener.NONE;
        }
        spawned.increment();
        return new CallListener() {
            private Optional<NodeId> worker = Optional.empty();

            @Override
            public Optional<TraceContext> placed(NodeId node, int attempt) {
                worker = Optional.of(node);
                return Optional.empty();
            }

            @Override
            public void retried(Failure why) {
                retries.increment();
            }

            @Override
            public void ended(OutcomeKind kind, Optional<Failure> failure) {
                if (failure.filter(MissingInput::isCauseOf).isPresent()) { // its pipeline spawns it again
                    spawned.decrement();
                    retries.increment();
                    return;
                }
                count(kind, worker.filter(_ -> failure.map(Failure::mayHaveRun).orElse(true)));
                // A call of a scope that speculates is not timed: it has the remedy already.
                if (failure.isEmpty() && worker.isPresent() && handle instanceof TimedCall timed) {
                    countTime(handle.call(), worker.get(), timed.nanosSinceStart());
                }
                if (kind != OutcomeKind.CANCELLED) {
                    failure.ifPresent(it -> countCause(handle.call(), it));
                }
            }
        };
    }

    private synchronized void count(OutcomeKind kind, Optional<NodeId> worker) {
        outcomes.merge(kind, 1L, Long::sum);
        worker.ifPresent(it -> shares.merge(it.name(), 1L, Long::sum));
    }

    private synchronized void countTime(Call<?> call, NodeId worker, long nanos) {
        slowWorkers.succeeded(call.function().name(), worker.name(), nanos);
    }

    /// Messages often contain the input, so they are no part of the cause.
    private synchronized void countCause(Call<?> call, Failure failure) {
        if (firstFailed.size() < INPUTS_SHOWN) {
            firstFailed.add(new CallName(call));
        }
        String what = failure instanceof Failure.Threw threw
                ? "threw " + threw.thrown().type()
                : words(OutcomeKind.of(failure)) + " (" + failure.code() + ")";
        causes.compute(
                call.function().name() + " " + what,
                (cause, known) -> known == null
                        ? new Failures(cause, 1, example(call, failure))
                        : new Failures(cause, known.count + 1, known.first));
    }

    private static String example(Call<?> call, Failure failure) {
        String text = DisplayText.line(call.name().map(name -> name + ": ").orElse("") + failure.message());
        return text.length() > EXAMPLE_CHARS_MAX ? text.substring(0, EXAMPLE_CHARS_MAX) + " ..." : text;
    }

    private static String words(OutcomeKind kind) {
        return kind.label().replace('_', ' ');
    }

    /// Empty if there is nothing to count.
    public synchronized Optional<String> text() {
        if (spawned.sum() + remembered.sum() == 0) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(List.of(headline()));
        long total = sum(shares);
        int nameWidth = shares.keySet().stream().mapToInt(String::length).max().orElse(0);
        String row = "%-" + nameWidth + "s  %" + Messages.number(total).length() + "s  %3.0f %%";
        shares.forEach((worker, calls) ->
                lines.add(String.format(Locale.ROOT, row, worker, Messages.number(calls), 100.0 * calls / total)));
        lines.addAll(slowWorkers.lines());
        causes.values().stream()
                .sorted(Comparator.comparingLong(Failures::count).reversed())
                .limit(CAUSES_SHOWN)
                .forEach(each -> {
                    lines.add(Messages.count(each.count, "call") + " of " + each.cause);
                    lines.add((each.count > 1 ? "  such as " : "  ") + each.first);
                });
        if (causes.size() > CAUSES_SHOWN) {
            lines.add("and " + Messages.count(causes.size() - CAUSES_SHOWN, "rarer cause"));
        }
        if (!causes.isEmpty()) {
            lines.add(failedInputs());
        }
        return Optional.of(String.join(System.lineSeparator() + "  ", lines));
    }

    private String failedInputs() {
        List<String> names = firstFailed.stream()
                .flatMap(each -> each.text().stream())
                .map(DisplayText::line)
                .toList();
        if (names.isEmpty()) {
            return "to see which inputs fail, give each call a name with named(...)";
        }
        long more = causes.values().stream().mapToLong(Failures::count).sum() - names.size();
        return "failed: " + String.join(", ", names)
                + (more > 0 ? ", and " + Messages.number(more) + " more, which --report FILE lists" : "");
    }

    /// The first line of [#text].
    public synchronized String headline() {
        StringJoiner byOutcome = new StringJoiner(", ", ": ", "").setEmptyValue("");
        outcomes.forEach((kind, calls) -> byOutcome.add(Messages.number(calls) + " " + words(kind)));
        long unfinished = spawned.sum() - sum(outcomes);
        if (unfinished > 0) {
            byOutcome.add(Messages.number(unfinished) + " unfinished");
        }
        return Messages.count(spawned.sum(), "call") + " in "
                + DisplayText.duration(Duration.ofNanos(System.nanoTime() - begunNanos)) + byOutcome
                + (retries.sum() == 0 ? "" : "; " + Messages.count(retries.sum(), "attempt") + " repeated")
                + (remembered.sum() == 0 ? "" : "; " + Messages.count(remembered.sum(), "result") + " remembered");
    }

    private static long sum(Map<?, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
