package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// The part of a schema registry's REST API that the formats use, on loopback. A schema's version is its id.
public final class FakeRegistry implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    /// The method and the address of each request.
    public final List<String> requests = new CopyOnWriteArrayList<>();

    private final List<ObjectNode> schemas = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private volatile int status = 200;
    private volatile String authorization = "";

    public FakeRegistry() throws IOException {
        this(HttpServer.create());
    }

    FakeRegistry(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/schemas/", this::answer);
        server.createContext("/subjects/", this::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port();
    }

    public SchemaRegistry client() {
        return SchemaRegistry.at(url());
    }

    /// Answers all requests with a status; 200 is normal work.
    public void answerWith(int status) {
        this.status = status;
    }

    void require(String authorization) {
        this.authorization = authorization;
    }

    /// Adds a schema that refers to others by their ids, and returns its own.
    public synchronized int add(String subject, String type, String schema, int... references) {
        int id = schemas.size() + 1;
        ObjectNode entry = JSON.createObjectNode()
                .put("subject", subject)
                .put("id", id)
                .put("version", id)
                .put("guid", new UUID(0, id).toString())
                .put("schema", schema);
        if (!type.equals("AVRO")) {
            entry.put("schemaType", type);
        }
        for (int other : references) {
            entry.withArray("references").add(schemas.get(other - 1).deepCopy().retain("subject", "version"));
        }
        schemas.add(entry);
        return id;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            int code = authorization.equals(
                            Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                                    .orElse(""))
                    ? status
                    : 401;
            Optional<ObjectNode> found = code == 200 ? find(exchange) : Optional.empty();
            String body = found.map(ObjectNode::toString)
                    .orElse("{\"error_code\":" + (code == 200 ? 40403 : code) + ",\"message\":\"not so\"}");
            exchange.sendResponseHeaders(code == 200 && found.isEmpty() ? 404 : code, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private Optional<ObjectNode> find(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        if (path[1].equals("schemas")) {
            return last(has(path[2].equals("guids") ? "guid" : "id", path[3]))
                    .map(each -> each.deepCopy().without(List.of("subject", "id", "version")));
        } else if (exchange.getRequestMethod().equals("GET")) {
            return last(has("subject", path[2]).and(path[4].equals("latest") ? _ -> true : has("version", path[4])));
        }
        String schema = JSON.readTree(exchange.getRequestBody()).path("schema").asText();
        return path.length == 3
                ? last(has("subject", path[2]).and(has("schema", schema)))
                : Optional.of(JSON.createObjectNode().put("id", add(path[2], "AVRO", schema)));
    }

    private static Predicate<ObjectNode> has(String field, String value) {
        return entry -> entry.path(field).asText().equals(value);
    }

    private Optional<ObjectNode> last(Predicate<ObjectNode> test) {
        return schemas.stream().filter(test).reduce((_, later) -> later);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
