package dev.hypha.stream.kafka;

import org.apache.kafka.common.TopicPartition;

/// A topic of a cluster.
record Topic(KafkaCluster cluster, String name) {
    Topic {
        if (!name.matches("(?!\\.{1,2}$)[\\w.-]{1,249}")) {
            throw new IllegalArgumentException(
                    "the name of a topic has 1 to 249 of the characters a-z A-Z 0-9 . _ -, was '" + name + "'");
        }
    }

    TopicPartition partition(int number) {
        return new TopicPartition(name, number);
    }

    @Override
    public String toString() {
        return "the topic '" + name + "' of " + cluster;
    }
}
