package dev.hypha.cli.internal.alert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha alerts silence`, `silences` and `unsilence`.
final class SilenceCommands {
    private static final List<String> SCOPES = List.of("alert", "node", "function", "rule");

    private SilenceCommands() {}

    /// A request whose answer has silences.
    abstract static class Request extends Subcommand {
        @Mixin
        private ConsoleClient console = new ConsoleClient();

        @Mixin
        private OutputFormat output = new OutputFormat();

        Request(Surroundings surroundings) {
            super(surroundings);
        }

        abstract JsonNode send(ConsoleClient client) throws InterruptedException;

        @Override
        public Integer call() throws InterruptedException {
            JsonNode answer = send(console);
            if (output.isJson()) {
                out().println(answer.toPrettyString());
            } else if (answer.has("silences") && answer.path("silences").isEmpty()) {
                out().println("no silences");
            } else {
                print(answer.has("silences") ? answer.path("silences") : List.of(answer));
            }
            return OK;
        }

        private void print(Iterable<JsonNode> silences) {
            Table table = new Table("SILENCE", "STATE", "UNTIL", "FOR", "AUTHOR", "COMMENT");
            silences.forEach(it -> table.add(
                    it.path("id").asText(),
                    Instant.parse(it.path("until").asText())
                                    .isAfter(surroundings().clock().instant())
                            ? "active"
                            : "ended",
                    AlertText.time(it.path("until")),
                    SCOPES.stream()
                            .filter(it::hasNonNull)
                            .map(key -> key + " " + it.path(key).asText())
                            .collect(Collectors.joining(", ")),
                    it.path("author").asText(),
                    it.path("comment").asText()));
            table.print(out());
        }
    }

    @Command(
            name = "silence",
            description = "Keeps one alert, or all of a node, a function or a rule, from being sent for a time.")
    static final class Add extends Request {
        @Parameters(paramLabel = "ID", arity = "0..1", description = "The alert.")
        private String alert = "";

        @Option(names = "--for", required = true, paramLabel = "DURATION", description = "How long, such as 30m or 8h.")
        private String length = "";

        @Option(names = "--node", paramLabel = "PATTERN", description = "The nodes; * stands for any text.")
        private String node = "";

        @Option(names = "--function", paramLabel = "PATTERN", description = "The functions, such as 'Shop.*'.")
        private String function = "";

        @Option(
                names = "--rule",
                paramLabel = "PATTERN",
                description = "The rules, such as node-down; '*' means all alerts.")
        private String rule = "";

        @Option(names = "--comment", paramLabel = "TEXT", description = "Why.")
        private String comment = "";

        Add(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        JsonNode send(ConsoleClient client) throws InterruptedException {
            if ((alert + node + function + rule).isBlank()) {
                throw wrong("name an alert, or use --node, --function or --rule");
            }
            long seconds;
            try {
                seconds = ClientOptions.duration(length).toSeconds();
            } catch (IllegalArgumentException e) {
                throw wrong("--for: " + e.getMessage());
            }
            return client.post(
                    "silences",
                    Map.of(
                            "forSeconds",
                            seconds,
                            "alert",
                            alert,
                            "node",
                            node,
                            "function",
                            function,
                            "rule",
                            rule,
                            "comment",
                            comment));
        }
    }

    @Command(name = "silences", description = "Lists the silences that last, or have ended within a week.")
    static final class Listing extends Request {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        JsonNode send(ConsoleClient client) throws InterruptedException {
            return client.get("silences");
        }
    }

    @Command(name = "unsilence", description = "Ends a silence now.")
    static final class End extends Request {
        @Parameters(paramLabel = "SILENCE", description = "Its id.")
        private String id = "";

        End(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        JsonNode send(ConsoleClient client) throws InterruptedException {
            return client.post("silences/" + ConsoleClient.encoded(id) + "/end", Map.of());
        }
    }
}
