package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/// How the answer that today's code gives to a message compares with the stored one.
public enum ReplyComparison {
    /// Equal, except for the order of elements, which for a set differs between JVMs.
    SAME,
    /// Another reply, or another reason of a refusal. That may be another decision, or a harmless random number.
    DIFFERENT,
    /// Only one of the two is a refusal.
    REVERSED;

    public static ReplyComparison of(Answer stored, Answer given) {
        if (stored.equals(given)) {
            return SAME;
        } else if (stored.refusal().isPresent() != given.refusal().isPresent()) {
            return REVERSED;
        }
        return stored.refusal().isEmpty() && contentOf(stored).equals(contentOf(given)) ? SAME : DIFFERENT;
    }

    /// How often an array has each element.
    private record Elements(Map<Object, Long> counts) {}

    private static Object contentOf(Answer reply) {
        return contentOf(Json.read(reply.json(), JsonNode.class));
    }

    private static Object contentOf(JsonNode node) {
        return switch (node.getNodeType()) {
            case NUMBER -> node.decimalValue().stripTrailingZeros();
            case ARRAY ->
                new Elements(StreamSupport.stream(node.spliterator(), false)
                        .collect(Collectors.groupingBy(ReplyComparison::contentOf, Collectors.counting())));
            case OBJECT ->
                node.properties().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, each -> contentOf(each.getValue())));
            default -> node;
        };
    }
}
