package dev.hypha.samples.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Sends requests with `curl`, and checks every answer against `docs/openapi.json`.
final class Curl {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Path SHIPPED = Checkout.file("docs/openapi.json");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    private final URI address;
    private final JsonNode api;
    private final Set<String> used = new TreeSet<>();

    /// @param address as `hypha dev` prints it
    Curl(URI address) throws IOException {
        assumeTrue(Installed.program("curl").isPresent(), "needs curl");
        this.address = address;
        this.api = JSON.readTree(SHIPPED.toFile());
        // The file allows more fields, so that later versions can add some. This version must send none.
        api.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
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
        return Await.value(() -> get(path), condition);
    }

    JsonNode expect(int status, String method, String path, String... options) throws Exception {
        JsonNode answer = unchecked(status, method, path, options);
        String operation = described().stream()
                .filter(each -> (method + " " + path).matches(each.replaceAll("\\{\\w+}", "[^/]+") + "(\\?.*)?"))
                .findFirst()
                .orElseThrow();
        JsonNode response = status == 200
                ? api.get("paths")
                        .get(operation.substring(method.length() + 1))
                        .get(method.toLowerCase(Locale.ROOT))
                        .at("/responses/200")
                : api.at("/components/responses/Problem");
        ObjectNode schema = response.at("/content/application~1json/schema").deepCopy();
        schema.set("components", api.get("components"));
        // As texts, because the validator's trees are those of Jackson 3.
        assertEquals(
                List.of(),
                SCHEMAS.getSchema(schema.toString(), InputFormat.JSON).validate(answer.toString(), InputFormat.JSON),
                answer::toString);
        if (status == 200) {
            used.add(operation);
        }
        return answer;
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
