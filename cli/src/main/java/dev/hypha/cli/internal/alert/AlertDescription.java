package dev.hypha.cli.internal.alert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `hypha alerts show`.
@Command(name = "show", description = "Shows an alert with its evidence, its tasks and all its symptoms.")
final class AlertDescription extends Subcommand {
    @Mixin
    private ConsoleClient console = new ConsoleClient();

    @Mixin
    private OutputFormat output = new OutputFormat();

    @Parameters(paramLabel = "ID", description = "The alert.")
    private String id = "";

    AlertDescription(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonNode details = console.get("alerts/" + ConsoleClient.encoded(id));
        if (output.isJson()) {
            out().println(details.toPrettyString());
            return OK;
        }
        JsonNode alert = details.path("alert");
        Table table = new Table();
        table.add("alert", alert.path("title").asText());
        table.add("state", AlertText.state(alert));
        table.add(
                "since",
                AlertText.time(alert.path("since")) + ", for "
                        + AlertText.lasted(alert, surroundings().clock().instant()));
        for (String field : List.of("rule", "node", "function", "tasks", "silencedBy")) {
            if (!alert.path(field).asText("").isEmpty()) {
                table.add(DisplayText.title(field), alert.path(field).asText());
            }
        }
        details.path("symptoms")
                .forEach(it -> table.add(
                        it.path("lasts").asBoolean() ? "symptom" : "earlier",
                        it.at("/finding/title").asText() + ". "
                                + it.at("/finding/reason").asText()));
        table.print(out());
        return OK;
    }
}
