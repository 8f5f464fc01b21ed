package dev.hypha.cli.internal.alert;

import dev.hypha.alerts.replay.ReadOptions;
import dev.hypha.text.TextFormat;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `hypha alerts replay` that say how files are written.
final class ReplayInput {
    private enum DateOrder {
        DMY,
        MDY
    }

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The zone of times without one, such as Europe/Berlin or +02:00 (default: UTC).")
    private String zone = "Z";

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description = "dmy or mdy: how to read 01/02/2026 (default: as the file shows).")
    private @Nullable DateOrder dateOrder;

    @Option(
            names = "--time-column",
            paramLabel = "COLUMN",
            description = "The name of the column of times, or its number from 1.")
    private @Nullable String timeColumn;

    @Option(
            names = {"--series", "--column"},
            paramLabel = "NAME",
            description =
                    "The only series to read: a name, or the number of a column (default: the column 'value', or else all).")
    private @Nullable String series;

    @Option(
            names = "--separator",
            paramLabel = "NAME",
            description = "comma, semicolon, tab, bar, blanks or a character.")
    private @Nullable String separator;

    @Option(names = "--decimal", paramLabel = "NAME", description = "comma or point: the sign before decimals.")
    private @Nullable String decimal;

    @Option(names = "--encoding", paramLabel = "NAME", description = "Such as windows-1252 (default: UTF-8 or UTF-16).")
    private @Nullable String encoding;

    @Option(names = "--skip", paramLabel = "N", description = "How many lines to ignore at the top.")
    private @Nullable String skip;

    /// @throws IllegalArgumentException if an option is wrong
    ReadOptions options() {
        TextFormat format = with(with(TextFormat.OPEN, "separator", separator), "decimal", decimal);
        try {
            return new ReadOptions(
                    with(with(format, "encoding", encoding), "skip", skip),
                    ZoneId.of(zone.strip().equalsIgnoreCase("utc") ? "Z" : zone.strip()),
                    Optional.ofNullable(dateOrder).map(DateOrder.DMY::equals),
                    Optional.ofNullable(timeColumn),
                    Optional.ofNullable(series));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "--zone must be a zone such as Europe/Berlin or +02:00, was '" + zone + "'", e);
        }
    }

    private static TextFormat with(TextFormat format, String option, @Nullable String value) {
        try {
            return value == null ? format : format.with(option, value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--" + option + " " + e.getMessage(), e);
        }
    }
}
