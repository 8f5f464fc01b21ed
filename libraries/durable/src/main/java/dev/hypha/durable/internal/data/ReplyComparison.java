package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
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
    /// It shows no other decision: it has other fields or another type, or differs in prose, a time or an id.
    REWORDED,
    /// It has another number, boolean, word or count of elements, or only one of the two is a refusal.
    CONTRADICTING;

    /// Such as the name of an enum, or an amount in a string.
    private static final Pattern WORD_OR_AMOUNT = Pattern.compile("[\\p{L}_-]*|-?\\d{1,9}(\\.\\d+)?");

    /// Clocks and random ids give numbers beyond this. They differ in each replay, and that has always been harmless.
    private static final BigDecimal AMOUNT_MAX = BigDecimal.valueOf(1_000_000_000);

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
            case NUMBER -> of(stored.decimalValue(), given.decimalValue());
            case STRING ->
                WORD_OR_AMOUNT.matcher(stored.textValue()).matches()
                                && WORD_OR_AMOUNT.matcher(given.textValue()).matches()
                        ? CONTRADICTING
                        : REWORDED;
            case ARRAY -> stored.size() == given.size() ? ofElements(stored, given) : CONTRADICTING;
            case OBJECT ->
                worst(Stream.concat(
                        Stream.of(stored.size() == given.size() ? SAME : REWORDED),
                        stored.properties().stream().map(each -> of(each.getValue(), given.path(each.getKey())))));
            default -> CONTRADICTING;
        };
    }

    private static ReplyComparison of(BigDecimal stored, BigDecimal given) {
        if (stored.compareTo(given) == 0) {
            return SAME;
        }
        return stored.abs().min(given.abs()).compareTo(AMOUNT_MAX) < 0 ? CONTRADICTING : REWORDED;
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
