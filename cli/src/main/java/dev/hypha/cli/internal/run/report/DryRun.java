package dev.hypha.cli.internal.run.report;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.core.FunctionInfo;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.CallName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Counts the calls of `--dry-run` by function. They get no outcome, so it ends the program when that only waits for
/// them. Thread safe.
public final class DryRun implements RuntimeListener {
    private static final int INPUTS_SHOWN = 5;
    private static final Duration LOOK = Duration.ofMillis(100);

    /// A program may pause between two calls.
    private static final int QUIET_LOOKS = 20;

    private final Map<String, Counts> functions = new TreeMap<>();
    private Optional<Thread> lastSpawner = Optional.empty();
    private int quietLooks;

    private static final class Counts {
        long remembered;
        long wouldRun;
        final List<CallName> first = new ArrayList<>();
    }

    /// Runs an action once, when the program only waits for calls that would run.
    public void watch(Runnable end) {
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-dry"), () -> {
                    if (!onlyWaits()) {
                        return LOOK;
                    }
                    end.run();
                    return BackgroundLoop.END;
                })
                .start();
    }

    private synchronized boolean onlyWaits() {
        boolean waits = lastSpawner
                .filter(thread -> thread.getState() != Thread.State.RUNNABLE)
                .isPresent();
        quietLooks = waits ? quietLooks + 1 : 0;
        return quietLooks >= QUIET_LOOKS;
    }

    @Override
    public synchronized CallListener callSpawned(NodeId caller, JoinHandle<?> handle) {
        if (!FunctionInfo.isInternal(handle.call().function().name())) {
            Counts counts = countsOf(handle.call());
            if (counts.wouldRun++ < INPUTS_SHOWN) {
                counts.first.add(new CallName(handle.call()));
            }
            lastSpawner = Optional.of(Thread.currentThread());
        }
        return CallListener.NONE;
    }

    public synchronized void remembered(Call<?> call) {
        countsOf(call).remembered++;
    }

    private Counts countsOf(Call<?> call) {
        quietLooks = 0;
        return functions.computeIfAbsent(call.function().name(), _ -> new Counts());
    }

    public synchronized String text() {
        List<String> lines = new ArrayList<>(List.of(
                lastSpawner.isEmpty()
                        ? "the dry run has found no call that would run"
                        : "the dry run ends where the program needs a result; later calls are not listed"));
        functions.forEach((function, counts) -> {
            lines.add(function + ": " + Messages.number(counts.remembered) + " remembered, "
                    + Messages.number(counts.wouldRun) + " would run");
            List<String> names = counts.first.stream()
                    .flatMap(each -> each.text().stream())
                    .map(DisplayText::line)
                    .toList();
            if (!names.isEmpty()) {
                long more = counts.wouldRun - names.size();
                lines.add("  " + String.join(", ", names)
                        + (more > 0 ? ", and " + Messages.number(more) + " more, which --report FILE lists" : ""));
            }
        });
        return String.join(System.lineSeparator() + "  ", lines);
    }
}
