package dev.hypha.stream.kafka;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.util.List;

/// Kafka's own commands, each in a JVM as its script starts it. They return their output.
record KafkaTools(Brokers brokers) {
    String transactions(String arguments) throws Exception {
        return run("org.apache.kafka.tools.TransactionsCommand", arguments);
    }

    String consumerGroups(String arguments) throws Exception {
        return run("org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", arguments);
    }

    private String run(String main, String arguments) throws Exception {
        String line = "--bootstrap-server " + brokers.address + " " + arguments;
        try (ChildJvm tool = JvmCommand.of(main, List.of(line.split(" ", -1))).start()) {
            return tool.endsWith(0);
        }
    }
}
