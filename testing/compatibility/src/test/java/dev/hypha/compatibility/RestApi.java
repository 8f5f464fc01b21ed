package dev.hypha.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// What the console of one version promises to clients.
///
/// @param document its `openapi.json`
record RestApi(JsonNode document) {
    private static final String REQUIRED = " is required";

    /// What a client of this version would miss in a later one.
    Set<String> lostIn(RestApi later) {
        Set<String> lost = new TreeSet<>(offers());
        lost.removeAll(later.offers());
        Set<String> known = bodies();
        for (String fact : later.bodies()) {
            if (fact.endsWith(REQUIRED) && !known.contains(fact) && isInKnownObject(fact, known)) {
                lost.add("newly, " + fact);
            }
        }
        return lost;
    }

    private static boolean isInKnownObject(String fact, Set<String> known) {
        return known.contains(fact.substring(0, fact.lastIndexOf('.')) + " is object");
    }

    /// One line for each route, parameter, field, type and constant.
    Set<String> offers() {
        Set<String> facts = bodies();
        facts.removeIf(fact -> fact.endsWith(REQUIRED));
        eachRoute((route, operation) -> {
            for (JsonNode each : operation.path("parameters")) {
                describe(route + " with " + each.path("name").asText(), each.path("schema"), Set.of(), facts);
            }
            describe(route + " answer", answer(operation), Set.of(), facts);
        });
        describe("a problem", document.at("/components/schemas/Problem"), Set.of(), facts);
        return facts;
    }

    private Set<String> bodies() {
        Set<String> facts = new TreeSet<>();
        eachRoute((route, operation) -> operation
                .at("/requestBody/content")
                .forEachEntry((type, body) -> describe(route + " " + type, body.path("schema"), Set.of(), facts)));
        return facts;
    }

    /// The paths of all routes that only read.
    List<String> readers() {
        return document.path("paths")
                .propertyStream()
                .filter(each -> each.getValue().has("get"))
                .map(each -> each.getKey())
                .toList();
    }

    /// Describes where the answer to a GET differs from what this version promises. It may have further fields.
    List<String> violations(String path, JsonNode answer) {
        List<String> found = new ArrayList<>();
        check("GET " + path + " ", answer(document.path("paths").path(path).path("get")), answer, found);
        return found;
    }

    private void eachRoute(BiConsumer<String, JsonNode> action) {
        document.path("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, operation) -> action.accept(method + " " + path, operation)));
    }

    private static JsonNode answer(JsonNode operation) {
        return operation.at("/responses/200/content/application~1json/schema");
    }

    private JsonNode referred(JsonNode schema) {
        return document.at(schema.path("$ref").asText().substring(1));
    }

    /// Adds the facts of a schema. Names of schemas are left out, because no client sees them.
    private void describe(String place, JsonNode schema, Set<JsonNode> around, Set<String> facts) {
        if (schema.has("$ref")) {
            Set<JsonNode> deeper = new HashSet<>(around);
            if (deeper.add(schema)) {
                describe(place, referred(schema), deeper, facts);
            }
        } else if (schema.has("anyOf")) {
            describe(place, schema.at("/anyOf/0"), around, facts);
        } else if (!schema.isMissingNode()) {
            facts.add((place + " is " + schema.path("type").asText("anything") + " "
                            + schema.path("format").asText())
                    .strip());
            schema.path("enum").forEach(each -> facts.add(place + " can be " + each));
            schema.path("required").forEach(each -> facts.add(place + "." + each.asText() + REQUIRED));
            schema.path("properties").forEachEntry((name, each) -> describe(place + "." + name, each, around, facts));
            describe(place + "[]", schema.path("items"), around, facts);
            describe(place + ".*", schema.path("additionalProperties"), around, facts);
        }
    }

    private void check(String place, JsonNode schema, JsonNode value, List<String> found) {
        if (schema.has("$ref")) {
            check(place, referred(schema), value, found);
        } else if (schema.has("anyOf")) {
            if (!value.isNull()) {
                check(place, schema.at("/anyOf/0"), value, found);
            }
        } else if (!fits(schema.path("type").asText(), value)) {
            found.add(place + " is no " + schema.path("type") + ": '" + value + "'");
        } else if (schema.has("properties")) {
            schema.path("properties")
                    .forEachEntry((name, each) -> check(place + "." + name, each, value.path(name), found));
        } else if (schema.has("type")) {
            JsonNode element = schema.path(value.isArray() ? "items" : "additionalProperties");
            value.forEach(each -> check(place + "[]", element, each, found));
        }
    }

    private static boolean fits(String type, JsonNode value) {
        return switch (type) {
            case "object" -> value.isObject();
            case "array" -> value.isArray();
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            default -> true;
        };
    }
}
