package dev.hypha.stream.kafka;

import dev.hypha.spi.internal.Services;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads `key-format`, `value-format` and `registry` of a source or sink in a job file.
final class FormatOptions {
    private FormatOptions() {}

    static Formats of(Options options) {
        Optional<SchemaRegistry> registry = section(options, "registry", "url").map(FormatOptions::registry);
        Formats formats = new Formats(
                format(options, "key-format", registry).orElse(PlainFormat.KEYS),
                format(options, "value-format", registry).orElse(PlainFormat.VALUES));
        if (registry.isPresent() && formats.equals(Formats.PLAIN)) {
            options.problem("registry", "is only for a value-format or key-format such as avro");
        }
        return formats;
    }

    private static SchemaRegistry registry(Options options) {
        String url = options.text("url");
        SchemaRegistry registry =
                options.flag("plaintext", false) ? SchemaRegistry.atPlaintext(url) : SchemaRegistry.at(url);
        Optional<Path> login = path(options, "login-file");
        String variable = options.text("login-variable", "");
        if (login.isPresent() && !variable.isEmpty()) {
            options.problem("login-variable", "and login-file exclude each other; remove one");
        }
        registry = variable.isEmpty() ? registry : registry.loginVariable(variable);
        registry = login.map(registry::loginFile).orElse(registry);
        registry = path(options, "trust-file").map(registry::trustFile).orElse(registry);
        options.refuseUnknown();
        return registry;
    }

    private static Optional<Path> path(Options options, String key) {
        String text = options.text(key, "");
        TypedPath.problem(text).ifPresent(problem -> options.problem(key, problem));
        return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
    }

    private static Optional<KafkaFormat> format(Options options, String key, Optional<SchemaRegistry> registry) {
        return section(options, key, "type").flatMap(own -> {
            String type = own.text("type");
            List<KafkaFormat.Provider> all = Services.loadWithUnit(KafkaFormat.Provider.class);
            Optional<KafkaFormat> format = all.stream()
                    .filter(provider -> provider.name().equalsIgnoreCase(type))
                    .findFirst()
                    .map(provider -> provider.create(own, registry));
            if (format.isPresent() || type.equalsIgnoreCase("json")) {
                own.refuseUnknown();
            } else if (!type.isEmpty()) {
                own.problem(
                        "type",
                        "must be json"
                                + String.join(
                                        "",
                                        all.stream()
                                                .map(each -> " or " + each.name())
                                                .toList())
                                + ", was '" + type + "'; avro and protobuf need the artifacts stream-avro and"
                                + " stream-protobuf on the class path");
            }
            return format;
        });
    }

    /// The options below a key. A single value stands for the one named `first`.
    private static Optional<Options> section(Options options, String key, String first) {
        return options.value(key)
                .map(value -> new Options(
                        key,
                        value instanceof Map<?, ?> ? options.map(key) : Map.of(first, value),
                        problem -> options.problem(
                                problem.substring(0, problem.indexOf(' ')),
                                problem.substring(problem.indexOf(' ') + 1))));
    }
}
