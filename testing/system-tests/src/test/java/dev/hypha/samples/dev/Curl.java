package dev.hypha.samples.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Sends requests with `curl`, and checks every answer against `docs/openapi.json`.
final class Curl {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Path SHIPPED = Checkout.file("docs/openapi.json");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    /// Each request starts a process, and the console asks all nodes for it.
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(150);

    private final URI address;
    private final JsonNode api;
    private final Map<String, Pattern> requestsByOperation = new TreeMap<>();
    private final Map<JsonNode, Schema> compiled = new HashMap<>();
    private final Set<String> used = new TreeSet<>();

    /// @param address as `hypha dev` prints it
    Curl(URI address) throws IOException {
        assumeTrue(Installed.program("curl").isPresent(), "needs curl");
        this.address = address;
        this.api = JSON.readTree(SHIPPED.toFile());
        // The file allows more fields, so that later versions can add some. This version must send none.
        api.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
        for (String each : described()) {
            requestsByOperation.put(each, Pattern.compile(each.replaceAll("\\{\\w+}", "[^/]+") + "(\\?.*)?"));
        }
    }

    /// All operations of the file, such as `GET /tasks`.
    Set<String> described() {
        Set<String> all = new TreeSet<>();
        api.get("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, _) -> all.add(method.toUpperCase(Locale.ROOT) + " " + path)));
        return all;
    }

    /// The operations that have succeeded.
    Set<String> used() {
        return used;
    }

    JsonNode get(String path) throws Exception {
        return expect(200, "GET", path);
    }

    JsonNode post(String path, String... options) throws Exception {
        return expect(200, "POST", path, options);
    }

    JsonNode await(String path, Predicate<JsonNode> condition) throws Exception {
        JsonNode first = get(path);
        return condition.test(first) ? first : Await.value(() -> getAfterPause(path), condition);
    }

    private JsonNode getAfterPause(String path) throws Exception {
        Thread.sleep(BETWEEN_POLLS);
        return get(path);
    }

    JsonNode expect(int status, String method, String path, String... options) throws Exception {
        JsonNode answer = unchecked(status, method, path, options);
        String operation = requestsByOperation.entrySet().stream()
                .filter(each -> each.getValue().matcher(method + " " + path).matches())
                .findFirst()
                .orElseThrow()
                .getKey();
        JsonNode response = status == 200
                ? api.get("paths")
                        .get(operation.substring(method.length() + 1))
                        .get(method.toLowerCase(Locale.ROOT))
                        .at("/responses/200")
                : api.at("/components/responses/Problem");
        Schema schema = compiled.computeIfAbsent(response.at("/content/application~1json/schema"), this::compile);
        assertEquals(List.of(), schema.validate(answer.toString(), InputFormat.JSON), answer::toString);
        if (status == 200) {
            used.add(operation);
        }
        return answer;
    }

    private Schema compile(JsonNode schema) {
        ObjectNode whole = schema.deepCopy();
        whole.set("components", api.get("components"));
        // As a string, because the validator's trees are those of Jackson 3.
        return SCHEMAS.getSchema(whole.toString(), InputFormat.JSON);
    }

    JsonNode unchecked(int status, String method, String path, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "--noproxy",
                "*",
                "-w",
                "%{http_code}",
                "-X",
                method,
                "--oauth2-bearer",
                address.getFragment().replace("token=", ""),
                address.resolve("api/v1" + path).toString()));
        command.addAll(List.of(options));
        String output = DevProcess.output(new ProcessBuilder(command));
        assertTrue(output.endsWith("\n" + status), path + ": " + output);
        return JSON.readTree(output.substring(0, output.lastIndexOf('\n')));
    }
}
