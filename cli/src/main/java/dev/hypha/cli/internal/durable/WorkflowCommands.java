package dev.hypha.cli.internal.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.durable.DurableOperator;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that get values from a workflow.
final class WorkflowCommands {
    private WorkflowCommands() {}

    /// The JSON of a value that a user has typed.
    static String jsonOf(String value, boolean isText) {
        JsonNode typed = isText ? RecordJson.of(value) : RecordJson.typed(value);
        return typed.isTextual() ? typed.toString() : value;
    }

    @Command(name = "query", description = "Shows the values that a workflow has published, without waking it.")
    static final class Query extends DurableCommand.Reading {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the workflow.")
        private String id = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "NAME",
                description = "Print only the JSON of this value.")
        private Optional<String> name = Optional.empty();

        Query(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            Map<String, String> values = operator.published(id);
            if (name.isEmpty()) {
                Table table = new Table("NAME", "VALUE");
                Map<String, RawValue> json = new TreeMap<>();
                values.forEach((each, value) -> {
                    table.add(DisplayText.line(each), DisplayText.line(value));
                    json.put(each, new RawValue(value));
                });
                print(json, () -> table.print(out()));
            } else if (values.containsKey(name.get())) {
                out().println(values.get(name.get()));
            } else {
                err().println(DisplayText.line(
                        "hypha: '" + id + "' has not published '" + name.get() + "'; it has " + values.keySet()));
                return NOT_WELL;
            }
            return OK;
        }
    }

    @Command(
            name = "ask",
            description = "Sends a message to a workflow, and prints the JSON of its reply.",
            footer = {"", "Exit code 0: a reply; 1: a refusal, or no reply in time; 2: wrong usage."})
    static final class Ask extends DurableCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the workflow.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "TOPIC", description = "The topic that it receives.")
        private String topic = "";

        @Parameters(index = "2", paramLabel = "VALUE", description = "JSON, or else a string.")
        private String value = "";

        @Option(names = "--text", description = "The value is a string, also if it looks like JSON.")
        private boolean isText;

        @Option(
                names = "--message-key",
                required = true,
                paramLabel = "KEY",
                description = "Names the message, so that asking again is safe.")
        private String key = "";

        @Option(
                names = "--reply-timeout",
                paramLabel = "TIME",
                description = "How long to wait for the reply (default: 30s).")
        private String replyTimeout = "30s";

        Ask(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) throws InterruptedException {
            Duration timeout;
            try {
                timeout = Durations.parse(replyTimeout);
            } catch (IllegalArgumentException e) {
                throw wrong("--reply-timeout must be a duration such as 30s, was '" + replyTimeout + "'");
            }
            Optional<String> reply = operator.ask(id, topic, key, jsonOf(value, isText), timeout);
            reply.ifPresentOrElse(
                    out()::println,
                    () -> err().println("hypha: the message is sent, but has no reply after " + replyTimeout
                            + "; ask again with the same key"));
            return reply.isPresent() ? OK : NOT_WELL;
        }
    }
}
