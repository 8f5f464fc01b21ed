package dev.hypha.stream.kafka;

import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Provides the source and the sink of the type `kafka` to job files.
public final class KafkaExtension implements StreamExtension {
    /// Called by [java.util.ServiceLoader].
    public KafkaExtension() {}

    @Override
    public Map<String, Function<Options, Source<?>>> sources() {
        return Map.of("kafka", KafkaExtension::source);
    }

    @Override
    public Map<String, Function<Options, Sink<?>>> sinks() {
        return Map.of("kafka", KafkaExtension::sink);
    }

    private static Source<?> source(Options options) {
        Formats formats = FormatOptions.of(options);
        KafkaSource<?> source = KafkaSource.of(cluster(options), options.text("topic"))
                .values(EventFormat.of(options))
                .keyFormat(formats.keys())
                .valueFormat(formats.values());
        source = options.flag("skip-tombstones", false) ? source.skipTombstones() : source;
        String group = options.text("group", "");
        if (!group.isEmpty()) {
            source = group.equalsIgnoreCase("none") ? source.withoutGroup() : source.group(group);
        }
        source = startingAt(source, options);
        return options.flag("accept-loss", false) ? source.acceptLoss() : source;
    }

    private static KafkaSource<?> startingAt(KafkaSource<?> source, Options options) {
        String start = options.text("start", "earliest");
        String group = options.text("start-group", "");
        if (!group.isEmpty()) {
            if (options.value("start").isPresent()) {
                options.problem("start-group", "and start exclude each other; remove one");
            }
            return source.fromGroup(group);
        } else if (start.equalsIgnoreCase("earliest")) {
            return source;
        } else if (start.equalsIgnoreCase("latest")) {
            return source.fromLatest();
        }
        try {
            return source.from(OffsetDateTime.parse(start.replace(' ', 'T')).toInstant());
        } catch (DateTimeException | ArithmeticException e) {
            options.problem(
                    "start",
                    "must be earliest or latest, or a time with its zone such as 2026-03-01T12:00Z, was '" + start
                            + "'");
            return source;
        }
    }

    private static Sink<?> sink(Options options) {
        Formats formats = FormatOptions.of(options);
        KafkaSink<?> sink = KafkaSink.into(cluster(options), options.text("topic"))
                .keyFormat(formats.keys())
                .valueFormat(formats.values())
                .markersIn(options.text("marker-topic", KafkaSink.MARKERS));
        String key = options.text("key", "");
        return key.isEmpty() ? sink : sink.keyedBy(key);
    }

    private static KafkaCluster cluster(Options options) {
        List<String> servers = options.texts("servers");
        if (servers.isEmpty()) {
            options.problem("servers", "is missing; give brokers such as localhost:9092");
        }
        KafkaCluster cluster = KafkaCluster.at(String.join(",", servers));
        for (var property : texts(options, "properties").entrySet()) {
            cluster = cluster.property(property.getKey(), property.getValue());
        }
        for (var secret : texts(options, "secret-files").entrySet()) {
            TypedPath.problem(secret.getValue())
                    .ifPresent(problem -> options.problem("secret-files." + secret.getKey(), problem));
            cluster = cluster.secretFile(secret.getKey(), Path.of(secret.getValue()));
        }
        for (var secret : texts(options, "secret-variables").entrySet()) {
            cluster = cluster.secretVariable(secret.getKey(), secret.getValue());
        }
        return cluster;
    }

    private static Map<String, String> texts(Options options, String key) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (options.value(key)
                .filter(value -> !(value instanceof Map<?, ?>) && !value.equals(""))
                .isPresent()) {
            // Options would quote the value, and pasted properties may contain a secret.
            options.problem(key, "must have keys and values, as in {name: value}");
        } else {
            options.map(key).forEach((name, value) -> flatten(name, value, texts));
        }
        return texts;
    }

    /// Reads `security: {protocol: SSL}` as `security.protocol: SSL`.
    private static void flatten(String name, Object value, Map<String, String> into) {
        switch (value) {
            case Map<?, ?> map -> map.forEach((part, inner) -> flatten(name + "." + part, inner, into));
            case List<?> list ->
                into.put(name, list.stream().map(Object::toString).collect(Collectors.joining(",")));
            default -> into.put(name, value.toString().strip());
        }
    }
}
