package dev.hypha.rollout.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.hypha.rollout.spi.HealthCheck;
import dev.hypha.text.Options;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// An instance is healthy if it answers with a status of 2xx, and with the expected version and fields.
///
/// @param token a file with a bearer token
record HttpHealth(Http http, Map<String, URI> addresses, Optional<Path> token, Expected expected)
        implements HealthCheck {
    private static final int UNAUTHORIZED = 401;

    /// What the JSON answer must have.
    ///
    /// @param version empty for any
    record Expected(KeyPath versionKey, String version, Map<KeyPath, Object> fields) {
        /// For a dry run.
        String describe() {
            List<String> all = new ArrayList<>(version.isEmpty() ? List.of() : List.of("version " + version));
            fields.forEach((key, value) -> all.add(key + " " + value));
            return all.isEmpty() ? "" : " must have " + String.join(" and ", all);
        }
    }

    static HttpHealth of(Options options, Http http, AllowList allowed) {
        String path = options.text("path", "/health").replaceFirst("^/*", "/");
        Map<String, URI> addresses = new HashMap<>();
        for (String instance : options.texts("instances")) {
            String base = (instance.contains("://") ? "" : "http://") + instance;
            allowed.address(
                            options,
                            "instances",
                            (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path)
                    .ifPresent(uri -> addresses.put(instance, uri));
        }
        Expected expected = new Expected(
                KeyPath.of(options.text("version-key", "version")),
                options.text("version", ""),
                KeyPath.leaves(options.map("expect")));
        return new HttpHealth(http, addresses, token(options, allowed), expected);
    }

    /// The file needs a pattern of its own: one for targets would also let plans read and change it.
    private static Optional<Path> token(Options options, AllowList allowed) {
        Optional<Path> token = Optional.of(options.text("token-file", ""))
                .filter(typed -> !typed.isEmpty())
                .map(typed -> Path.of(typed).toAbsolutePath().normalize());
        token.ifPresent(file -> allowed.check(options, "token-file", "token:" + file));
        return token;
    }

    @Override
    public Optional<String> problem(String instance) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(Http.request(Objects.requireNonNull(addresses.get(instance)), token));
        if (!Http.succeeded(response)) {
            return Optional.of("it answers with " + Http.status(response)
                    + (response.statusCode() == UNAUTHORIZED && token.isEmpty() ? "; set health.token-file" : ""));
        } else if (expected.version().isEmpty() && expected.fields().isEmpty()) {
            return Optional.empty();
        }
        Object body;
        try {
            body = Objects.requireNonNullElse(Texts.JSON.readValue(response.body(), Object.class), "");
        } catch (JsonProcessingException e) {
            return Optional.of("its answer is not JSON"
                    + (expected.fields().isEmpty() ? "; set health.version to '' to check only the status" : ""));
        }
        return wrongVersion(body).or(() -> wrongField(body));
    }

    private Optional<String> wrongVersion(Object body) {
        if (expected.version().isEmpty()) {
            return Optional.empty();
        }
        return single(expected.versionKey(), body).isEmpty()
                ? Optional.of("its answer has no '" + expected.versionKey() + "'; set health.version-key")
                : single(expected.versionKey(), body)
                        .filter(found -> !found.equals(expected.version()))
                        .map(found -> "it has version " + Texts.cut(found, 40) + ", not " + expected.version());
    }

    private Optional<String> wrongField(Object body) {
        for (Map.Entry<KeyPath, Object> field : expected.fields().entrySet()) {
            List<?> accepted = field.getValue() instanceof List<?> list ? list : List.of(field.getValue());
            Optional<String> found = single(field.getKey(), body);
            if (found.isEmpty()) {
                return Optional.of("its answer has no '" + field.getKey() + "', which health.expect names");
            } else if (accepted.stream().map(String::valueOf).noneMatch(found.get()::equals)) {
                return Optional.of(
                        "it has " + field.getKey() + " " + Texts.cut(found.get(), 40) + ", not " + field.getValue());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> single(KeyPath key, Object body) {
        return key.valueIn(body)
                .filter(value -> !(value instanceof Map || value instanceof List))
                .map(String::valueOf);
    }
}
