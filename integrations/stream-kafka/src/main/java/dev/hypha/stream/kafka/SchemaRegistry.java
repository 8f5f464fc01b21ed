package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.text.RowFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/// The address of a schema registry with Confluent's REST API, and the login to it. It keeps no connection. Immutable.
///
/// Methods throw [IllegalArgumentException] for a wrong value.
public final class SchemaRegistry {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern URL =
            Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/[\\w./~-]*)?");
    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final long PATIENCE_SECONDS = 10;
    private static final long ANSWER_BYTES_MAX = 16 << 20;
    private static final int PORT_MAX = 65_535;

    private final String url;
    private final Optional<Supplier<String>> login;
    private final Optional<Path> trusted;

    private SchemaRegistry(String url, Optional<Supplier<String>> login, Optional<Path> trusted) {
        this.url = url;
        this.login = login;
        this.trusted = trusted;
    }

    /// The registry at an `https` address, or at an `http` address on loopback.
    public static SchemaRegistry at(String url) {
        SchemaRegistry registry = atPlaintext(url);
        if (url.startsWith("http:") && !Loopback.isHost(URI.create(url).getHost())) {
            throw new IllegalArgumentException(
                    registry + " is not on loopback, so use https, or set plaintext to do without encryption");
        }
        return registry;
    }

    /// The registry at any address, also one without encryption.
    public static SchemaRegistry atPlaintext(String url) {
        if (!URL.matcher(url).matches()
                || URI.create(url).getHost() == null
                || URI.create(url).getPort() > PORT_MAX) {
            throw new IllegalArgumentException("a schema registry needs an address such as https://example.com:8081, "
                    + (url.contains("@") || url.contains("?") ? "without a login or a query" : "was '" + url + "'"));
        }
        return new SchemaRegistry(url.replaceAll("/+$", ""), Optional.empty(), Optional.empty());
    }

    /// Logs in with the `user:password` in a file on each worker.
    public SchemaRegistry loginFile(Path file) {
        return new SchemaRegistry(url, Optional.of(() -> ClientProperties.fromFile("login of " + this, file)), trusted);
    }

    /// Logs in with the `user:password` in an environment variable of each worker.
    public SchemaRegistry loginVariable(String variable) {
        if (!variable.matches("\\w+")) { // it may be the secret itself, so the message does not show it
            throw new IllegalArgumentException(
                    "the login of " + this + " needs the name of an environment variable, such as REGISTRY_LOGIN");
        }
        return new SchemaRegistry(
                url, Optional.of(() -> ClientProperties.fromVariable("login of " + this, variable)), trusted);
    }

    /// Trusts the certificates in a PEM file on each worker, instead of those of the JDK.
    public SchemaRegistry trustFile(Path file) {
        return new SchemaRegistry(url, login, Optional.of(file));
    }

    /// Sends a request for a [KafkaFormat], and waits up to 10 s.
    ///
    /// @param path such as `/schemas/ids/7`
    /// @param json the body of a `POST`; without it, the request is a `GET`
    /// @return the JSON of the answer; empty if the registry does not know the subject, version or schema
    /// @throws IOException if the registry is not available now
    /// @throws dev.hypha.stream.StreamException if it refuses the request
    public Optional<String> request(String path, Optional<String> json) throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url + path)).header("Accept", MEDIA_TYPE + ", application/json");
        json.ifPresent(
                body -> request.header("Content-Type", MEDIA_TYPE).POST(HttpRequest.BodyPublishers.ofString(body)));
        login.ifPresent(secret -> request.header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(secret.get().getBytes(UTF_8))));
        HttpResponse<String> answer = send(request.build());
        int status = answer.statusCode();
        JsonNode body = parse(answer.body());
        if (status == 200 && body.isContainerNode()) {
            return Optional.of(answer.body());
        } else if (status == 404 && body.path("error_code").asInt() / 100 == 404) {
            return Optional.empty(); // a wrong path has no such code
        }
        String told = this + " answers " + path + " with the status " + status;
        if (status >= 500 || status == 408 || status == 429) {
            throw new IOException(told);
        }
        throw KafkaFailures.fatal(told
                + switch (status) {
                    case 401, 403 -> "; correct its login, or grant the right for that";
                    case 409, 422 -> " (" + RowFields.shown(body.path("message").asText()) + "); correct the schema";
                    default -> ", and not as a registry does; correct its address";
                });
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException {
        // Formats ask once for each schema, so a lasting client would only hold a thread.
        HttpClient.Builder builder = HttpClients.builder(Duration.ofSeconds(PATIENCE_SECONDS));
        trusted.map(this::trusting).ifPresent(builder::sslContext);
        HttpClient client = builder.build();
        try {
            return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), ANSWER_BYTES_MAX))
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CertificateException) {
                    throw KafkaFailures.fatal("the certificate of " + this + " is not trusted (" + cause.getMessage()
                            + "); correct its address or the trust-file");
                }
            }
            throw new IOException(this + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the worker has stopped");
        } finally {
            client.shutdownNow();
        }
    }

    private SSLContext trusting(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            var roots = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (roots.isEmpty()) {
                throw new CertificateException("it is empty");
            }
            return HttpClients.tls(roots);
        } catch (IOException | GeneralSecurityException e) {
            throw KafkaFailures.fatal("the file '" + file + "' with the certificates of " + this + " cannot be read ("
                    + e.getClass().getSimpleName() + "); provide it as PEM on every node");
        }
    }

    @Override
    public String toString() {
        return "the schema registry at " + url;
    }
}
