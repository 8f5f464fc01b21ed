package dev.hypha.discovery;

import dev.hypha.discovery.DiscoveryProblem.Kind;
import dev.hypha.security.internal.Exchanges;
import dev.hypha.spi.internal.HttpClients;
import dev.hypha.transport.Endpoint;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Sends the few requests to Consul's HTTP API that [ConsulDiscovery] needs.
final class ConsulClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int BODY_SHOWN_MAX = 200;

    private final HttpClient http = HttpClients.builder(TIMEOUT).build();
    private final String source;
    private final URI agent;
    private final Supplier<Optional<String>> token;
    private final Optional<String> datacenter;
    private final Duration wait;

    /// The instances of a service, and the index of their state.
    record Answer(long index, List<Announced> instances) {}

    ConsulClient(
            String source, URI agent, Supplier<Optional<String>> token, Optional<String> datacenter, Duration wait) {
        this.source = source;
        this.agent = agent;
        this.token = token;
        this.datacenter = datacenter;
        this.wait = wait;
    }

    void register(String registration) throws DiscoveryFailedException, InterruptedException {
        expectSuccess(put("/v1/agent/service/register?replace-existing-checks=true", registration), "registering");
    }

    /// Marks the check of an instance as passing.
    ///
    /// @return false if the agent does not know it
    boolean pass(String id) throws DiscoveryFailedException, InterruptedException {
        HttpResponse<String> response = put("/v1/agent/check/pass/service:" + id, "");
        if (isUnknown(response, "Unknown check", "does not have associated TTL")) {
            return false;
        }
        expectSuccess(response, "passing the check");
        return true;
    }

    void deregister(String id) throws DiscoveryFailedException, InterruptedException {
        HttpResponse<String> response = put("/v1/agent/service/deregister/" + id, "");
        if (!isUnknown(response, "Unknown service")) {
            expectSuccess(response, "deregistering");
        }
    }

    /// Whether the agent answered that it does not know the check. Consul 1.10 and older answer this with status
    /// 500, and with different texts with and without ACLs.
    private static boolean isUnknown(HttpResponse<String> response, String... olderWords) {
        return response.statusCode() == 404
                || (response.statusCode() == 500 && Stream.of(olderWords).anyMatch(response.body()::contains));
    }

    /// Asks for the instances whose checks pass.
    ///
    /// @param index with 0 the agent answers immediately; with another number it answers when the index of its
    ///     state is higher
    Answer instances(String service, long index) throws DiscoveryFailedException, InterruptedException {
        String query = "/v1/health/service/" + service + "?passing=true"
                + (index == 0 ? "" : "&index=" + index + "&wait=" + wait.toMillis() + "ms")
                + datacenter
                        .map(name -> "&dc=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                        .orElse("");
        // Consul adds up to a sixteenth of the wait, so that not all clients ask again at the same time.
        Duration timeout = index == 0 ? TIMEOUT : wait.plus(wait.dividedBy(16)).plus(TIMEOUT);
        HttpResponse<String> response = send(request(query).GET().build(), timeout);
        expectSuccess(response, "asking for service '" + service + "'");
        try {
            List<Announced> instances = new ArrayList<>();
            for (Object each : ConsulJson.list(ConsulJson.read(response.body()))) {
                instance(ConsulJson.map(each)).ifPresent(instances::add);
            }
            return new Answer(
                    response.headers().firstValueAsLong("X-Consul-Index").orElse(0), instances);
        } catch (IllegalArgumentException e) {
            throw new DiscoveryFailedException(new DiscoveryProblem(
                    Kind.UNREADABLE,
                    source,
                    "the answer for service '" + service + "' does not have the format of Consul: " + e.getMessage(),
                    "check that a Consul agent is at that address"));
        }
    }

    /// Returns empty for an instance that no node has registered, because another program uses the same service
    /// name.
    private static Optional<Announced> instance(Map<?, ?> entry) {
        Map<?, ?> service = ConsulJson.map(entry.get("Service"));
        if (!(service.get("Meta") instanceof Map<?, ?> meta)
                || !(meta.get("cluster") instanceof String cluster)
                || !(meta.get("node") instanceof String node)) {
            return Optional.empty();
        }
        String host = ConsulJson.text(service.get("Address"));
        if (host.isEmpty()) {
            host = ConsulJson.text(ConsulJson.map(entry.get("Node")).get("Address"));
        }
        int port = ConsulJson.port(service.get("Port"));
        return Optional.of(new Announced(cluster, node, host, new Endpoint.Tcp(host, port).toString()));
    }

    private HttpResponse<String> put(String path, String body) throws DiscoveryFailedException, InterruptedException {
        return send(request(path).PUT(HttpRequest.BodyPublishers.ofString(body)).build(), TIMEOUT);
    }

    private HttpRequest.Builder request(String path) throws DiscoveryFailedException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(agent + path));
        Optional<String> secret = token.get();
        try {
            secret.ifPresent(text -> builder.header("X-Consul-Token", text));
            return builder;
        } catch (IllegalArgumentException _) { // its message contains the token
            throw new DiscoveryFailedException(new DiscoveryProblem(
                    Kind.REFUSED,
                    source,
                    "the token has characters that cannot be sent, such as a line break",
                    "provide only the token, without other text"));
        }
    }

    private HttpResponse<String> send(HttpRequest request, Duration timeout)
            throws DiscoveryFailedException, InterruptedException {
        try {
            return Exchanges.send(
                    http, request, BodyHandlers.limiting(BodyHandlers.ofString(), ConsulJson.LENGTH_MAX), timeout);
        } catch (ExecutionException | TimeoutException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new DiscoveryFailedException(new DiscoveryProblem(
                    Kind.UNREACHABLE,
                    source,
                    "no answer from " + agent + " (" + cause.getClass().getSimpleName() + ")",
                    "check that a Consul agent runs there; the request is repeated"));
        }
    }

    private void expectSuccess(HttpResponse<String> response, String what) throws DiscoveryFailedException {
        int status = response.statusCode();
        if (status == 200) {
            return;
        }
        String body = response.body().strip();
        String detail = what + " was answered with " + status + " '"
                + body.substring(0, Math.min(body.length(), BODY_SHOWN_MAX)) + "'";
        if (status == 401 || status == 403) {
            throw new DiscoveryFailedException(new DiscoveryProblem(
                    Kind.REFUSED,
                    source,
                    detail,
                    "provide a token that may read and write the service, with ?token-file=PATH"));
        }
        throw new DiscoveryFailedException(
                new DiscoveryProblem(Kind.UNREACHABLE, source, detail, "see the agent's log; the request is repeated"));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
