package dev.hypha.stream.kafka;

import dev.hypha.spi.internal.Loopback;
import dev.hypha.stream.Columns;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// The addresses of some brokers, and the properties of their clients. It opens nothing. Immutable.
///
/// Methods throw [IllegalArgumentException] for a wrong name or value.
public final class KafkaCluster {
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+]):(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    private final List<String> servers;
    private final Map<String, Supplier<String>> properties;

    private KafkaCluster(List<String> servers, Map<String, Supplier<String>> properties) {
        this.servers = servers;
        this.properties = properties;
    }

    /// The cluster with these brokers, each as `host:port`, separated by commas. Unless all are on loopback, the
    /// property `security.protocol` must be set.
    public static KafkaCluster at(String servers) {
        List<String> all = List.of(servers.strip().split("[,\\s]+", -1));
        for (String server : all) {
            Matcher address = ADDRESS.matcher(server);
            if (!address.matches() || Integer.parseInt(address.group(2)) > PORT_MAX) {
                throw new IllegalArgumentException("a server must be host:port, such as localhost:9092, "
                        + (servers.contains("@") ? "without a user or a password" : "was '" + server + "'"));
            }
        }
        return new KafkaCluster(all, Map.of());
    }

    /// Sets a property of Kafka's clients that is no secret, such as `compression.type`.
    public KafkaCluster property(String name, String value) {
        ClientProperties.checkPlain(name, value);
        return with(name, () -> value);
    }

    /// Sets a secret property, such as `sasl.jaas.config`, to the text of a file on each worker.
    public KafkaCluster secretFile(String name, Path file) {
        ClientProperties.checkSecret(name);
        return with(name, () -> ClientProperties.fromFile(name, file));
    }

    /// Sets a secret property to the value of an environment variable of each worker.
    public KafkaCluster secretVariable(String name, String variable) {
        ClientProperties.checkSecret(name);
        if (!variable.matches("\\w+")) { // it may be the secret itself, so the message does not show it
            throw new IllegalArgumentException(
                    "the secret " + name + " needs the name of an environment variable, such as KAFKA_LOGIN");
        }
        return with(name, () -> ClientProperties.fromVariable(name, variable));
    }

    private KafkaCluster with(String name, Supplier<String> value) {
        Map<String, Supplier<String>> changed = new HashMap<>(properties);
        changed.put(name, value);
        return new KafkaCluster(servers, changed);
    }

    void check() {
        if (!properties.containsKey("security.protocol")
                && !servers.stream()
                        .allMatch(server -> Loopback.isHost(server.substring(0, server.lastIndexOf(':'))))) {
            throw new IllegalArgumentException(this + " is not on loopback, so set the property security.protocol:"
                    + " SSL or SASL_SSL, or PLAINTEXT to do without encryption");
        }
    }

    /// The value of a property that is no secret.
    String plain(String name, String otherwise) {
        return properties.getOrDefault(name, () -> otherwise).get().strip();
    }

    Admin admin() {
        return client(AdminClientConfig.configNames(), Map.of(), Admin::create);
    }

    KafkaConsumer<byte[], byte[]> consumer() {
        return consumer(Map.of());
    }

    KafkaConsumer<byte[], byte[]> consumer(Map<String, String> own) {
        Map<String, String> defaults = new HashMap<>(own);
        defaults.putAll(Map.of(
                "isolation.level", "read_committed",
                "auto.offset.reset", "none",
                "enable.auto.commit", "false",
                "allow.auto.create.topics", "false",
                "receive.buffer.bytes", "-1", // the system's, which grows; Kafka's 64 KB take many more reads
                "max.poll.records", String.valueOf(Columns.ROWS),
                "fetch.max.wait.ms", "50")); // a resumed partition waits for the fetch of the idle ones
        return client(
                ConsumerConfig.configNames(),
                defaults,
                all -> new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, String> own) {
        Map<String, String> defaults = new HashMap<>(own);
        defaults.putAll(Map.of("enable.idempotence", "true", "max.block.ms", "15000"));
        return client(
                ProducerConfig.configNames(),
                defaults,
                all -> new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    private <C> C client(Set<String> known, Map<String, String> defaults, Function<Map<String, Object>, C> create) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.put("bootstrap.servers", servers);
        all.put("enable.metrics.push", "false");
        properties.forEach((name, value) -> all.put(name, value.get()));
        all.keySet().retainAll(known);
        Thread thread = Thread.currentThread();
        @Nullable ClassLoader context = thread.getContextClassLoader();
        try {
            if (hasOtherKafka(context)) { // the client finds its plug-ins by this loader
                thread.setContextClassLoader(KafkaException.class.getClassLoader());
            }
            return create.apply(all);
        } catch (KafkaException e) {
            throw KafkaFailures.ofCreation(this, e);
        } finally {
            thread.setContextClassLoader(context);
        }
    }

    private static boolean hasOtherKafka(@Nullable ClassLoader loader) {
        try {
            return Class.forName(KafkaException.class.getName(), false, loader) != KafkaException.class;
        } catch (ClassNotFoundException e) {
            return true;
        }
    }

    @Override
    public String toString() {
        return "Kafka at " + String.join(",", servers);
    }
}
