package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How the answer that today's code gives to a message compares with the stored one. The worst comes last.
public enum ReplyComparison {
    /// Equal, except for the order of elements, which for a set differs between JVMs.
    SAME,
    /// It shows no other decision: it has other fields or another type, or differs in prose, a time or a UUID.
    REWORDED,
    /// It has another number, boolean, word or count of elements, or only one of the two is a refusal.
    CONTRADICTING;

    private static final Pattern PROSE_TIME_OR_UUID =
            Pattern.compile("(?s).*\\s.*|\\d{4}-\\d\\d-\\d\\dT.*|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    public static ReplyComparison of(Answer stored, Answer given) {
        if (stored.equals(given)) {
            return SAME;
        } else if (stored.refusal().isPresent() != given.refusal().isPresent()) {
            return CONTRADICTING;
        }
        return stored.refusal().isPresent()
                ? REWORDED
                : of(Json.read(stored.json(), JsonNode.class), Json.read(given.json(), JsonNode.class));
    }

    private static ReplyComparison of(JsonNode stored, JsonNode given) {
        if (stored.equals(given)) {
            return SAME;
        } else if (stored.getNodeType() != given.getNodeType()) {
            return REWORDED;
        }
        return switch (stored.getNodeType()) {
            case NUMBER -> stored.decimalValue().compareTo(given.decimalValue()) == 0 ? SAME : CONTRADICTING;
            case STRING ->
                PROSE_TIME_OR_UUID.matcher(stored.textValue()).matches()
                                || PROSE_TIME_OR_UUID.matcher(given.textValue()).matches()
                        ? REWORDED
                        : CONTRADICTING;
            case ARRAY -> stored.size() == given.size() ? ofElements(stored, given) : CONTRADICTING;
            case OBJECT ->
                worst(Stream.concat(
                        Stream.of(stored.size() == given.size() ? SAME : REWORDED),
                        stored.properties().stream().map(each -> of(each.getValue(), given.path(each.getKey())))));
            default -> CONTRADICTING;
        };
    }

    private static ReplyComparison ofElements(JsonNode stored, JsonNode given) {
        ReplyComparison inOrder =
                worst(IntStream.range(0, stored.size()).mapToObj(at -> of(stored.get(at), given.get(at))));
        if (inOrder != CONTRADICTING) {
            return inOrder;
        }
        List<JsonNode> one = sorted(stored);
        List<JsonNode> other = sorted(given);
        return worst(IntStream.range(0, one.size()).mapToObj(at -> of(one.get(at), other.get(at))));
    }

    private static List<JsonNode> sorted(JsonNode array) {
        List<JsonNode> elements = new ArrayList<>();
        array.forEach(elements::add);
        elements.sort(Comparator.comparing(JsonNode::toString));
        return elements;
    }

    private static ReplyComparison worst(Stream<ReplyComparison> parts) {
        return parts.max(Comparator.naturalOrder()).orElse(SAME);
    }
}
