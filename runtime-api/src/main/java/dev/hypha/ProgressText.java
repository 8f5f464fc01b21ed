package dev.hypha;

import dev.hypha.spi.InputNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The content of a [ProgressLine].
///
/// @param done units of work that have ended, including failed ones
/// @param total units in all, 0 if not known
/// @param failed units of work that failed
/// @param underWay a short text about the current work, or empty
/// @param remembered units of work that an earlier run has done, which say nothing about the speed
record ProgressText(long done, long total, long failed, String underWay, long remembered) {
    private static final int BAR = 20;
    private static final int CALLS_NAMED_MAX = 3;

    ProgressText(long done, long total, long failed, String underWay) {
        this(done, total, failed, underWay, 0);
    }

    /// The content for the current state of a scope.
    static ProgressText of(JoinScope<?> scope, long total) {
        return of(new ProgressLine.Calls(scope.counts(), total, scope.remembered(), scope.running()));
    }

    static ProgressText of(ProgressLine.Calls state) {
        JoinScope.Counts counts = state.counts();
        List<? extends JoinHandle<?>> running = state.running();
        String calls =
                running.stream().limit(CALLS_NAMED_MAX).map(ProgressText::call).collect(Collectors.joining(", "));
        int more = running.size() - CALLS_NAMED_MAX;
        return new ProgressText(
                counts.succeeded() + counts.failed(),
                state.total(),
                counts.failed(),
                more > 0 ? calls + " and " + more + " more" : calls,
                state.remembered());
    }

    private static String call(JoinHandle<?> handle) {
        String function = handle.call().function().name();
        String name = handle.call()
                .name()
                .or(() -> InputNames.firstFile(handle.call()))
                .orElse(function.substring(function.lastIndexOf('.') + 1));
        Progress progress = handle.progress();
        return progress.total() == 0 ? name : name + " " + percent(progress.done(), progress.total()) + " %";
    }

    static ProgressText of(Progress progress) {
        return new ProgressText(progress.done(), progress.total(), 0, progress.message());
    }

    /// The whole line.
    ///
    /// @param elapsed since the work began
    String line(Duration elapsed) {
        List<String> parts = new ArrayList<>();
        parts.add(total == 0 ? number(done) : number(done) + " of " + number(total));
        if (failed > 0) {
            parts.add(number(failed) + " failed");
        }
        if (remembered > 0) {
            parts.add(number(remembered) + " remembered");
        }
        double perSecond = (done - remembered) / Math.max(elapsed.toNanos() / 1e9, 1e-3);
        if (done > remembered && (total == 0 || done < total)) {
            parts.add(rate(perSecond));
        }
        if (done > remembered && done < total) {
            parts.add(time(Math.round((total - done) / perSecond)) + " left");
        }
        String line = (total == 0 ? "" : bar()) + String.join(", ", parts);
        return underWay.isEmpty() ? line : line + ": " + underWay;
    }

    private String bar() {
        int filled = (int) (BAR * Math.min(done, total) / total);
        return "[" + "=".repeat(filled) + " ".repeat(BAR - filled) + "] " + percent(done, total) + " % ";
    }

    private static long percent(long done, long total) {
        return (long) (100.0 * Math.min(done, total) / total);
    }

    private static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String rate(double perSecond) {
        return perSecond >= 10
                ? number(Math.round(perSecond)) + "/s"
                : perSecond >= 1
                        ? String.format(Locale.ROOT, "%.1f/s", perSecond)
                        : String.format(Locale.ROOT, "%.1f/min", perSecond * 60);
    }

    private static String time(long seconds) {
        return seconds < 60
                ? seconds + " s"
                : seconds < 3600
                        ? seconds / 60 + " min " + seconds % 60 + " s"
                        : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }
}
