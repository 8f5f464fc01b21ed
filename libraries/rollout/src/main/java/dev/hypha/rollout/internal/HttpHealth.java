package dev.hypha.rollout.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.rollout.spi.HealthCheck;
import dev.hypha.text.Options;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// An instance is healthy if it answers with a status of 2xx, and with the expected version if there is one.
///
/// @param versionKey a key of the JSON answer; dots lead into objects
record HttpHealth(Http http, Map<String, URI> addresses, String versionKey, String version) implements HealthCheck {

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
        return new HttpHealth(http, addresses, options.text("version-key", "version"), options.text("version", ""));
    }

    @Override
    public Optional<String> problem(String instance) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(HttpRequest.newBuilder(addresses.get(instance)));
        if (!Http.succeeded(response)) {
            return Optional.of("it answers with status " + response.statusCode());
        } else if (version.isEmpty()) {
            return Optional.empty();
        }
        JsonNode body;
        try {
            body = Texts.JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            return Optional.of("its answer is not JSON; set health.version to '' to check only the status");
        }
        JsonNode found = body.has(versionKey) ? body.path(versionKey) : body.at("/" + versionKey.replace('.', '/'));
        if (!found.isValueNode()) {
            return Optional.of("its answer has no '" + versionKey + "'; set health.version-key");
        }
        return found.asText().equals(version)
                ? Optional.empty()
                : Optional.of("it has version " + Texts.cut(found.asText(), 40) + ", not " + version);
    }
}
