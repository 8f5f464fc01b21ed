package dev.hypha;

import dev.hypha.spi.InputNames;
import dev.hypha.spi.internal.progress.ProgressFigures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The content of a [ProgressLine].
///
/// @param underWay a short text about the current work, or empty
record ProgressText(ProgressFigures figures, String underWay) {
    private static final int BAR = 20;
    private static final int CALLS_NAMED_MAX = 3;

    ProgressText(long done, long total, long failed, String underWay) {
        this(new ProgressFigures(done, total, failed, 0), underWay);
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
                ProgressFigures.ofCalls(counts.succeeded(), counts.failed(), state.total(), state.remembered()),
                more > 0 ? calls + " and " + more + " more" : calls);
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
        long done = figures.done();
        long total = figures.total();
        List<String> parts = new ArrayList<>();
        parts.add(total == 0 ? number(done) : number(done) + " of " + number(total));
        if (figures.failed() > 0) {
            parts.add(number(figures.failed()) + " failed");
        }
        if (figures.remembered() > 0) {
            parts.add(number(figures.remembered()) + " remembered");
        }
        if (total == 0 || done < total) {
            figures.perSecond(elapsed).ifPresent(speed -> parts.add(rate(speed)));
        }
        figures.left(elapsed).ifPresent(left -> parts.add(time(left.toSeconds()) + " left"));
        String line = (total == 0 ? "" : bar(done, total)) + String.join(", ", parts);
        return underWay.isEmpty() ? line : line + ": " + underWay;
    }

    private static String bar(long done, long total) {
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
