package dev.hypha.cli.internal.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.console.Console;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.spi.internal.SecretFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that name a console, and requests to it. Alerts are in the console, not on the nodes.
final class ConsoleClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String TOKEN = "token=";

    @Option(
            names = "--console",
            paramLabel = "URL",
            description = "The console's address, as it prints it (default: ${DEFAULT-VALUE}).")
    private String address = "http://127.0.0.1:" + Console.DEFAULT_PORT;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with your token, unless the address ends with one.")
    private @Nullable Path tokenFile;

    @Option(names = "--insecure-http", description = "Allow plain HTTP beyond loopback.")
    private boolean insecure;

    /// The console cannot be reached, or has refused.
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    JsonNode get(String route) throws InterruptedException {
        return send(route, HttpRequest.newBuilder());
    }

    JsonNode post(String route, Map<String, ?> body) throws InterruptedException {
        return send(
                route,
                HttpRequest.newBuilder()
                        .POST(HttpRequest.BodyPublishers.ofString(
                                RecordJson.of(body).toString())));
    }

    private JsonNode send(String route, HttpRequest.Builder request) throws InterruptedException {
        String base = address.strip().replaceFirst("/?(#.*)?$", "/");
        base = base.contains("://") ? base : "http://" + base;
        try (HttpClient http = HttpClients.builder(TIMEOUT).build()) {
            URI url = URI.create(base + "api/v1/" + route);
            request.uri(url).timeout(TIMEOUT);
            if (!insecure && url.getScheme().equalsIgnoreCase("http") && !Loopback.isHost(url.getHost())) {
                throw new Refusal("HYP-ALERT-005 your token would reach " + url.getHost()
                        + " unencrypted; use https, or allow it with --insecure-http");
            }
            token().ifPresent(it -> request.header("Authorization", "Bearer " + it));
            return answer(http.send(request.build(), HttpResponse.BodyHandlers.ofString()), base);
        } catch (IllegalArgumentException e) {
            throw new Refusal(
                    "HYP-ALERT-005 '" + base + "' is no address of a console, such as http://127.0.0.1:7100/");
        } catch (IOException e) {
            throw new Refusal("HYP-ALERT-005 no console answers at " + base + " ("
                    + Objects.requireNonNullElse(e.getMessage(), "no connection")
                    + "); start 'hypha console', and give its address with --console");
        }
    }

    private Optional<String> token() {
        try {
            if (tokenFile != null) {
                return SecretFiles.token(tokenFile);
            }
            int at = address.indexOf("#" + TOKEN);
            String text = at < 0 ? "" : address.substring(at + 1 + TOKEN.length());
            return Optional.of(text.replaceAll("[^!-~]", "")).filter(it -> !it.isEmpty());
        } catch (IOException e) {
            throw new Refusal("HYP-ALERT-005 the token cannot be read: " + FileTrouble.of(e));
        }
    }

    private static JsonNode answer(HttpResponse<String> response, String base) {
        JsonNode body = RecordJson.typed(response.body().startsWith("{") ? response.body() : "{}");
        if (body.isEmpty()) {
            throw new Refusal("HYP-ALERT-005 " + base + " answers with status " + response.statusCode()
                    + ", and not like a console; check --console");
        }
        if (response.statusCode() == 200) {
            return body;
        }
        String message = DisplayText.line(body.path("message").asText());
        throw new Refusal(
                body.path("code").asText().equals("HYP-API-002")
                        ? message + "; give --console the address with its '#token=', or use --token-file"
                        : message);
    }
}
