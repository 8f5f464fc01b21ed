package dev.hypha.cli.internal.support;

import dev.hypha.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats values for tables.
public final class DisplayText {
    private DisplayText() {}

    /// Formats a duration with at most two units: `340ms`, `2.5s`, `3m12s`, `4h05m`, `12d03h`.
    public static String duration(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1_000) {
            return millis + "ms";
        }
        if (millis < 60_000) {
            return String.format(Locale.ROOT, "%.1fs", Math.floor(millis / 100.0) / 10);
        }
        if (duration.toHours() < 1) {
            return String.format(Locale.ROOT, "%dm%02ds", duration.toMinutes(), duration.toSecondsPart());
        }
        if (duration.toDays() < 1) {
            return String.format(Locale.ROOT, "%dh%02dm", duration.toHours(), duration.toMinutesPart());
        }
        return String.format(Locale.ROOT, "%dd%02dh", duration.toDays(), duration.toHoursPart());
    }

    public static String progress(Progress progress) {
        if (progress.equals(Progress.NONE)) {
            return "-";
        }
        String count = progress.total() == 0 ? "" + progress.done() : progress.done() + "/" + progress.total();
        return progress.message().isEmpty() ? count : count + " " + progress.message();
    }

    /// Formats text that people wrote, such as the name of a call, so that it fits in one line of a terminal.
    public static String line(String text) {
        StringBuilder line = new StringBuilder(text);
        for (int i = 0; i < line.length(); i++) {
            if (Character.isISOControl(line.charAt(i))) {
                line.setCharAt(i, ' ');
            }
        }
        return line.toString();
    }

    public static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /// Turns a JSON key into words: `queuedSeconds` becomes `queued seconds`.
    public static String title(String key) {
        StringBuilder title = new StringBuilder();
        for (int i = 0; i < key.length(); i++) {
            char each = key.charAt(i);
            if (Character.isUpperCase(each)) {
                title.append(' ');
            }
            title.append(Character.toLowerCase(each));
        }
        return title.toString();
    }

    /// Formats a JSON value in one line.
    public static String plain(@Nullable Object value) {
        return switch (value) {
            case null -> "-";
            case Map<?, ?> map when map.isEmpty() -> "-";
            case List<?> list when list.isEmpty() -> "-";
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(each -> each.getKey() + "=" + plain(each.getValue()))
                        .sorted()
                        .collect(Collectors.joining(" "));
            case List<?> list -> list.stream().map(DisplayText::plain).collect(Collectors.joining(", "));
            default -> value.toString();
        };
    }
}
