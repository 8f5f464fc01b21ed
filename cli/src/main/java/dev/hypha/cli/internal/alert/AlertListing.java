package dev.hypha.cli.internal.alert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `hypha alerts`.
@Command(
        name = "alerts",
        description = "Lists and silences a console's alerts, and finds incidents in files of metrics.",
        footer = {
            "",
            "docs/alerts.md is the guide. Exit code 1: the console cannot be reached or refuses; 2: wrong usage."
        })
final class AlertListing extends Subcommand {
    @Mixin
    private ConsoleClient console = new ConsoleClient();

    @Mixin
    private OutputFormat output = new OutputFormat();

    @Option(
            names = {"-a", "--all"},
            description = "Also list the alerts that have ended.")
    private boolean all;

    @Option(names = "--node", paramLabel = "TEXT", description = "Only those about nodes with this in their names.")
    private String node = "";

    @Option(
            names = "--function",
            paramLabel = "TEXT",
            description = "Only those about functions with this in their names.")
    private String function = "";

    AlertListing(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonNode list = console.get("alerts?limit=10000&node=" + ConsoleClient.encoded(node) + "&function="
                + ConsoleClient.encoded(function) + (all ? "" : "&state=open"));
        if (output.isJson()) {
            out().println(list.toPrettyString());
        } else if (list.path("alerts").isEmpty()) {
            out().println("no " + (all ? "" : "open ") + "alerts; " + list.path("series") + " series are watched");
        } else {
            Table table = new Table("ID", "STATE", "SINCE", "FOR", "ACTUAL", "EXPECTED", "ALERT");
            list.path("alerts")
                    .forEach(it -> table.add(
                            it.path("id").asText(),
                            AlertText.state(it),
                            AlertText.time(it.path("since")),
                            AlertText.lasted(it, surroundings().clock().instant()),
                            AlertText.value(it, "actual"),
                            AlertText.value(it, "expected"),
                            it.path("title").asText()));
            table.print(out());
        }
        list.path("problems").forEach(it -> err().println("hypha: " + DisplayText.line(it.asText())));
        return OK;
    }
}
