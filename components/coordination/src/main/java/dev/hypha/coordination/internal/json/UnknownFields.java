package dev.hypha.coordination.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.spi.internal.OnceLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Carries the fields that a program's type lacks from a stored value over to its update. They are those that are lost
/// when the stored value is read and written again.
public final class UnknownFields {
    private static final OnceLog LOG = new OnceLog(UnknownFields.class);

    private final String key;
    private final List<Lost> found = new ArrayList<>();

    /// A field, and the object of the update to which it belongs.
    private record Lost(ObjectNode owner, String name, JsonNode value) {}

    private UnknownFields(String key) {
        this.key = key;
    }

    /// Returns the update with the unknown fields of the stored value.
    /// If it is not clear where one belongs, it is left out with a warning.
    public static String keep(String stored, String update, JavaType type, String key) {
        String known = Json.tryWriting(Json.read(stored, type, key), type).orElse(stored);
        if (known.equals(stored)) {
            return update;
        }
        try {
            JsonNode merged = Json.PLAIN.readTree(update);
            UnknownFields fields = new UnknownFields(key);
            fields.collect(Json.PLAIN.readTree(stored), Json.PLAIN.readTree(known), merged);
            if (fields.found.isEmpty()) {
                return update;
            }
            Object meant = Json.read(update, type, key);
            fields.found.forEach(each -> each.owner().set(each.name(), each.value()));
            if (!readsAs(merged, meant, type)) { // the type knows a field after all, for example by an alias
                fields.found.forEach(each -> each.owner().remove(each.name()));
                for (Lost each : fields.found) {
                    each.owner().set(each.name(), each.value());
                    if (!readsAs(merged, meant, type)) {
                        each.owner().remove(each.name());
                    }
                }
            }
            if (!readsAs(merged, meant, type)) {
                fields.warnOfLoss(fields.found.getFirst().name());
                return update;
            }
            return Json.write(merged, Json.typeOf(JsonNode.class), key);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("JSON that was just read cannot be read", e);
        }
    }

    private static boolean readsAs(JsonNode json, Object meant, JavaType type) {
        try {
            return Differences.between(meant, Json.parse(json.toString(), type)).isEmpty();
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private void collect(JsonNode stored, JsonNode known, JsonNode update) {
        if (stored.isObject() && known.isObject() && update instanceof ObjectNode owner) {
            if (!known.path(ExactForms.TYPE_FIELD).equals(update.path(ExactForms.TYPE_FIELD))) {
                return; // another alternative replaces it as a whole
            }
            for (Map.Entry<String, JsonNode> field : stored.properties()) {
                String name = field.getKey();
                if (known.has(name)) {
                    collect(field.getValue(), known.path(name), update.path(name));
                } else if (!update.has(name)) {
                    found.add(new Lost(owner, name, field.getValue()));
                }
            }
        } else if (stored.isArray() && known.isArray() && update.isArray()) {
            collectFromElements(stored, known, update);
        }
    }

    /// An element keeps its fields wherever it has moved. If it is missing while another one is new, it may have been
    /// changed or replaced, and only the program knows which.
    private void collectFromElements(JsonNode stored, JsonNode known, JsonNode update) {
        List<JsonNode> unread = new ArrayList<>(Iterables.stream(known).toList());
        List<JsonNode> fresh = new ArrayList<>(Iterables.stream(update).toList());
        List<String> homeless = new ArrayList<>();
        for (JsonNode element : stored) {
            // A set may have changed its order.
            JsonNode asKnown = take(unread, each -> agree(element, each))
                    .or(() -> take(unread, _ -> true))
                    .orElse(element);
            Optional<JsonNode> same = take(fresh, asKnown::equals);
            if (same.isPresent()) {
                collect(element, asKnown, same.get());
            } else {
                UnknownFields own = new UnknownFields(key);
                own.collect(element, asKnown, asKnown);
                own.found.forEach(each -> homeless.add(each.name()));
            }
        }
        if (!homeless.isEmpty() && !fresh.isEmpty()) {
            warnOfLoss(homeless.getFirst());
        }
    }

    private static Optional<JsonNode> take(List<JsonNode> from, Predicate<JsonNode> wanted) {
        return IntStream.range(0, from.size())
                .filter(i -> wanted.test(from.get(i)))
                .boxed()
                .findFirst()
                .map(i -> from.remove((int) i));
    }

    /// Whether the plain fields that both have are equal.
    private static boolean agree(JsonNode stored, JsonNode known) {
        return stored.isContainerNode()
                ? stored.properties().stream()
                        .allMatch(
                                each -> !known.has(each.getKey()) || agree(each.getValue(), known.path(each.getKey())))
                : stored.equals(known);
    }

    private void warnOfLoss(String field) {
        LOG.warn(
                field,
                CoordinationException.Kind.BAD_VALUE.code() + " the update of '" + key + "' loses the field '" + field
                        + "', which this program's type lacks; add it to the type if other programs need it");
    }
}
