package dev.hypha.console.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import dev.hypha.console.internal.access.Secrets;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.User;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A request for a route.
final class ReceivedRequest implements ApiRequest {
    static final int BODY_BYTES_MAX = 1 << 20;
    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private final HttpExchange exchange;
    private final Router router;
    private final User user;
    private final Map<String, String> variables;
    private final Map<String, String> query = new HashMap<>();
    private final Map<String, String> exactQuery = new HashMap<>();
    private final byte[] body;

    private ReceivedRequest(ReceivedRequest outer, Router.Match match, Map<String, String> query) {
        this.exchange = outer.exchange;
        this.router = outer.router;
        this.user = outer.user;
        this.variables = match.variables();
        this.query.putAll(query);
        this.exactQuery.putAll(query);
        this.body = new byte[0];
    }

    ReceivedRequest(HttpExchange exchange, Router router, User user, Router.Match match) throws IOException {
        this.router = router;
        this.exchange = exchange;
        this.user = user;
        this.variables = match.variables();
        readQuery(
                match.route().input().query().stream().map(QueryParameter::name).toList());
        this.body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            throw ApiException.Kind.TOO_LARGE.because("the body has more than " + BODY_BYTES_MAX
                    + " bytes; pass large data as the name of a file that the nodes can read");
        }
    }

    /// Refuses unknown parameters, because a misspelt filter would otherwise select everything.
    private void readQuery(List<String> known) {
        for (String pair : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")
                .split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (known.contains(parts[0])) {
                String value = parts.length == 1 ? "" : decode(parts[1]);
                query.merge(parts[0], value.strip(), (one, other) -> one + "," + other);
                exactQuery.merge(parts[0], value, (one, other) -> one + "," + other);
            } else if (!pair.isEmpty()) {
                throw ApiException.Kind.INVALID.because("there is no parameter '" + parts[0] + "'; this route has "
                        + (known.isEmpty() ? "none" : known));
            }
        }
    }

    /// Also accepts UTF-8 without percent signs, as curl sends it. The server has read those bytes as Latin-1.
    static String decode(String raw) {
        return URLDecoder.decode(new String(raw.getBytes(StandardCharsets.ISO_8859_1), UTF_8), UTF_8);
    }

    @Override
    public User user() {
        return user;
    }

    @Override
    public String path(String name) {
        return Objects.requireNonNull(variables.get(name), () -> "the route has no {" + name + "}");
    }

    @Override
    public <T> T get(QueryParameter<T> parameter) {
        return parameter.reader().apply(query.getOrDefault(parameter.name(), ""));
    }

    @Override
    public Optional<String> exactQuery(String name) {
        return Optional.ofNullable(exactQuery.get(name)).filter(value -> !value.isEmpty());
    }

    @Override
    public <T extends Record> T body(Class<T> type) {
        return ApiJson.read(text(), type);
    }

    @Override
    public String text() {
        try {
            return TextFiles.decode(body);
        } catch (CharacterCodingException e) {
            throw ApiException.Kind.INVALID.because(
                    "the body is not text in UTF-8, UTF-16 or UTF-32; save it as UTF-8");
        }
    }

    @Override
    public Optional<String> idempotencyKey() {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(IDEMPOTENCY_KEY))
                .filter(key -> !key.isBlank())
                .map(key -> Secrets.hash(user.identity() + " " + key.strip()));
    }

    @Override
    public JsonNode read(String path, Map<String, String> parameters) throws InterruptedException {
        Router.Match match = router.find(Router.PREFIX + path).stream()
                .filter(each -> each.route().method().equals("GET"))
                .findFirst()
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because("this console has no route GET " + path));
        match.route().guard().accept(user);
        return ApiJson.MAPPER.valueToTree(match.route().handler().handle(new ReceivedRequest(this, match, parameters)));
    }
}
