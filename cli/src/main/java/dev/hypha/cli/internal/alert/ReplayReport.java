package dev.hypha.cli.internal.alert;

import dev.hypha.alerts.replay.Replay;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.console.spi.Finding;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The alerts of replayed series, as a table or as JSON.
final class ReplayReport {
    private final List<Entry> entries = new ArrayList<>();

    /// A series of a file, and an element of the JSON.
    record Entry(String file, String series, int points, List<Replay.Found> alerts) {}

    void add(String file, Replay replay) {
        entries.add(new Entry(file, replay.series().name(), replay.assessments().size(), replay.alerts()));
    }

    void printJson(PrintWriter out) {
        out.println(RecordJson.of(entries).toPrettyString());
    }

    void printTable(PrintWriter out) {
        Table table = new Table("FILE", "SERIES", "SINCE", "FOR", "SCORE", "ACTUAL", "EXPECTED");
        entries.forEach(entry -> entry.alerts.forEach(it -> table.add(
                entry.file,
                entry.series,
                it.since().toString(),
                it.until()
                        .map(end -> end.equals(it.since())
                                ? "one point"
                                : DisplayText.duration(Duration.between(it.since(), end)))
                        .orElse("to the end"),
                String.format(Locale.ROOT, "%.2f", it.score()),
                AlertText.number(it.actual()),
                AlertText.number(it.low()) + " to " + AlertText.number(it.high()))));
        if (entries.stream().anyMatch(it -> !it.alerts.isEmpty())) {
            table.print(out);
        }
        out.println(summary());
    }

    String summary() {
        return Finding.text(entries.stream().mapToLong(it -> it.alerts.size()).sum(), "alert") + " in "
                + Finding.text(entries.stream().mapToLong(Entry::points).sum(), "point") + " of " + entries.size()
                + " series";
    }
}
