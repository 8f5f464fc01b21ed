package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.RunStatus;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;

/// `hypha runs ls`.
@Command(name = "ls", aliases = "list", description = "Lists the runs with their states and the counts of their calls.")
final class ListCommand extends RunsCommand {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    ListCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        List<RunStatus> all = runs.list();
        if (format.isJson()) {
            OutputFormat.print(
                    out(), Map.of("runs", all.stream().map(RunStatus::json).toList()));
        } else if (all.isEmpty()) {
            out().println(place.host()
                    .map(host -> "no runs on " + host)
                    .orElse("no runs on this machine; --on HOST lists those of another"));
        } else {
            Table table = new Table("NAME", "STATE", "EXIT", "STARTED", "PROGRESS");
            all.forEach(run -> table.add(
                    run.name(),
                    DisplayText.lower(run.state()),
                    run.end().map(end -> Integer.toString(end.exitCode())).orElse("-"),
                    TIME.format(run.started().atZone(ZoneId.systemDefault())),
                    run.progress().isEmpty() ? "-" : run.progress()));
            table.print(out());
        }
        return OK;
    }
}
