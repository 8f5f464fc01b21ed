package dev.hypha.cli.internal.coordination;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topic;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha topic tail`.
@Command(
        name = "tail",
        description =
                "Prints a line for each new event of a topic, until Ctrl-C. It takes no event away from subscribers.")
final class TopicTailCommand extends CoordinationCommand {
    @Parameters(paramLabel = "TOPIC", description = "The name of the topic.")
    private String topic = "";

    @Option(names = "--count", paramLabel = "N", description = "End after this many events.")
    private long count = Long.MAX_VALUE;

    TopicTailCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        return this.<JsonNode>follow(
                count,
                consumer -> {
                    Subscription tail = coordination.events().tail(Topic.everyone(topic, JsonNode.class), consumer);
                    err().println("waiting for events of " + topic);
                    return tail;
                },
                event -> {
                    Instant now = surroundings().clock().instant().truncatedTo(ChronoUnit.MILLIS);
                    return isJson()
                            ? RecordJson.of(Map.of("at", now, "event", event)).toString()
                            : now + " " + event;
                });
    }
}
