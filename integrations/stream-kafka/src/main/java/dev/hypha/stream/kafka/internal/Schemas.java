package dev.hypha.stream.kafka.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.text.RowFields;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The schemas of one type in a registry. An [IOException] may pass.
///
/// @param type as the registry names it, such as `AVRO`
/// @param query asks for a form of the schemas; may be empty
public record Schemas(SchemaRegistry registry, String type, String query) {
    private static final JsonMapper JSON = new JsonMapper();

    /// A schema of the registry.
    ///
    /// @param references the paths of the schemas whose types it uses
    public record Entry(int id, String text, List<String> references) {}

    /// The schema that a record names.
    ///
    /// @throws IllegalArgumentException if the registry has no such schema of this type
    public Entry withId(SchemaId id) throws IOException {
        Optional<JsonNode> found =
                id.text().startsWith("-") ? Optional.empty() : ask(id.path() + query, Optional.empty());
        if (found.isEmpty()) {
            throw new IllegalArgumentException("it names the schema " + id + ", which " + registry + " does not have");
        } else if (!typeOf(found.get()).equals(type)) {
            throw new IllegalArgumentException(
                    "its schema " + id + " is " + RowFields.shown(typeOf(found.get())) + ", and not " + type);
        }
        return entry(id.isGuid() ? found.get().path("id").asInt() : Integer.parseInt(id.text()), found.get());
    }

    /// The newest schema of a subject. Like a missing topic, a missing subject makes the job wait.
    public Entry latest(String subject) throws IOException {
        JsonNode found = ask(path(subject) + "/versions/latest" + query, Optional.empty())
                .orElseThrow(() -> new IOException(registry + " has no subject '" + subject + "'; register a schema"));
        if (!typeOf(found).equals(type)) {
            throw refusal("the subject '" + subject + "' is " + RowFields.shown(typeOf(found)) + ", and not " + type
                    + "; correct the format");
        }
        return entry(idOf(found), found);
    }

    /// The id of an Avro schema in a subject. Only a schema that is new there needs the right to register it.
    public int register(String subject, String schema) throws IOException {
        Optional<String> body =
                Optional.of(JSON.createObjectNode().put("schema", schema).toString());
        Optional<JsonNode> found = ask(path(subject), body);
        return idOf((found.isPresent() ? found : ask(path(subject) + "/versions", body))
                .orElseThrow(() -> new IOException(registry + " does not take the subject '" + subject + "'")));
    }

    /// The texts of all schemas that one refers to, each after those that it needs.
    public List<String> referencedBy(Entry schema) throws IOException {
        List<String> texts = new ArrayList<>();
        collect(schema, new HashSet<>(), texts);
        return texts;
    }

    private void collect(Entry schema, Set<String> seen, List<String> texts) throws IOException {
        for (String path : schema.references) {
            if (seen.add(path)) {
                // Old records may need a version that has been deleted since.
                JsonNode found = ask(path + "?deleted=true", Optional.empty())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "a schema refers to " + path + ", which " + registry + " does not have"));
                Entry inner = entry(idOf(found), found);
                collect(inner, seen, texts);
                texts.add(inner.text);
            }
        }
    }

    /// Ends the job because of what the registry has.
    public StreamException refusal(String reasonAndRemedy) {
        return new StreamException(
                StreamException.Kind.FAILED, "in " + registry + ", " + reasonAndRemedy + ", and resume the job");
    }

    private Optional<JsonNode> ask(String path, Optional<String> body) throws IOException {
        Optional<String> answer = registry.request(path, body);
        return answer.isPresent() ? Optional.of(JSON.readTree(answer.get())) : Optional.empty();
    }

    private Entry entry(int id, JsonNode answer) {
        if (!answer.path("schema").isTextual()) {
            throw refusal("an answer has no schema; correct the address");
        }
        return new Entry(
                id,
                answer.path("schema").textValue(),
                Iterables.stream(answer.path("references"))
                        .map(each -> path(each.path("subject").asText()) + "/versions/"
                                + each.path("version").asInt())
                        .toList());
    }

    private int idOf(JsonNode answer) {
        if (!answer.path("id").isInt()) {
            throw refusal("an answer has no id; correct the address");
        }
        return answer.path("id").intValue();
    }

    private static String typeOf(JsonNode answer) {
        return answer.path("schemaType").asText("AVRO");
    }

    private static String path(String subject) {
        return "/subjects/" + URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }
}
