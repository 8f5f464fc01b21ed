package dev.hypha.stream.kafka;

import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/// Checks properties against the definitions of Kafka's clients, and reads secret ones.
final class ClientProperties {
    private static final int SECRET_LENGTH_MAX = 1 << 20;

    /// The guarantees of the source and the sink depend on these.
    private static final Set<String> RESERVED = Set.of(
            "acks",
            "allow.auto.create.topics",
            "auto.offset.reset",
            "bootstrap.controllers",
            "bootstrap.servers",
            "enable.auto.commit",
            "enable.idempotence",
            "group.id",
            "isolation.level",
            "key.deserializer",
            "key.serializer",
            "transaction.two.phase.commit.enable",
            "transactional.id",
            "value.deserializer",
            "value.serializer");

    private ClientProperties() {}

    static void checkPlain(String name, String value) {
        ConfigDef.ConfigKey key = definition(name);
        if (key.type == ConfigDef.Type.PASSWORD) {
            throw new IllegalArgumentException(
                    "the property " + name + " is a secret; give it with secret-files or secret-variables");
        }
        try {
            Object parsed = ConfigDef.parseType(name, value, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(name, parsed);
            }
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static void checkSecret(String name) {
        if (definition(name).type != ConfigDef.Type.PASSWORD) {
            throw new IllegalArgumentException(
                    "Kafka's client logs the property " + name + ", so it cannot be a secret; give it in properties");
        }
    }

    private static ConfigDef.ConfigKey definition(String name) {
        if (RESERVED.contains(name)) {
            throw new IllegalArgumentException("the job controls the property " + name + "; remove it"
                    + switch (name) {
                        case "auto.offset.reset" -> ", and use start";
                        case "group.id" -> ", and use group";
                        default -> "";
                    });
        }
        return Stream.of(ConsumerConfig.configDef(), ProducerConfig.configDef(), AdminClientConfig.configDef())
                .flatMap(client -> Stream.ofNullable(client.configKeys().get(name)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Kafka's clients have no property '" + name
                        + "'; write it as Kafka's manual does, such as security.protocol"));
    }

    static String fromFile(String name, Path file) {
        try {
            return YamlValues.text(file, SECRET_LENGTH_MAX).replaceAll("^\uFEFF|[\r\n]+\\z", "");
        } catch (IOException e) {
            throw KafkaFailures.fatal("the file '" + file + "' with the secret " + name + " cannot be read ("
                    + e.getClass().getSimpleName() + "); provide it on every node");
        }
    }

    static String fromVariable(String name, String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> KafkaFailures.fatal("the environment variable '" + variable + "' with the secret "
                        + name + " is not set; set it on every node"));
    }
}
