package dev.hypha.rollout.internal;

import dev.hypha.text.Options;
import dev.hypha.yaml.internal.YamlDocument;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Finds what the values of a plan no longer show: keys without a value, and numbers that are kept as texts so that
/// they stay as they were typed.
final class PlanNotation {
    private static final Set<String> HAVE_VALUES = Set.of("settings", "set", "content", "arguments");

    private final Review review;
    private final Set<String> numerals = new TreeSet<>();
    private final Set<String> quoted = new HashSet<>();

    private PlanNotation(Review review) {
        this.review = review;
    }

    /// Reviews a text that `YamlValues` has read, and whose aliases are therefore known to end.
    ///
    /// @return the texts that were written as numbers
    static Set<String> review(String plan, Review review) {
        PlanNotation notation = new PlanNotation(review);
        YamlDocument.read(
                        plan,
                        LoadSettings.builder().setLabel("the plan").setMaxAliasesForCollections(Integer.MAX_VALUE),
                        _ -> {})
                .ifPresent(root -> notation.visit(root, false));
        notation.quoted.retainAll(notation.numerals);
        notation.quoted.forEach(text -> review.warn(text + " is written both with and without quotes, and is a text in"
                + " all places; write the number in another form"));
        notation.numerals.removeAll(notation.quoted);
        return notation.numerals;
    }

    private void visit(Node node, boolean isValue) {
        switch (node) {
            case MappingNode mapping -> mapping.getValue().forEach(entry -> visit(mapping, entry, isValue));
            case SequenceNode sequence -> sequence.getValue().forEach(each -> visit(each, isValue));
            case ScalarNode scalar
            when isValue && isNumberKeptAsText(scalar.getValue()) ->
                (scalar.isPlain() ? numerals : quoted).add(scalar.getValue());
            default -> {}
        }
    }

    private void visit(MappingNode mapping, NodeTuple entry, boolean isValue) {
        String key = word(entry.getKeyNode());
        if (entry.getValueNode() instanceof ScalarNode value
                && value.isPlain()
                && value.getValue().isEmpty()) {
            String place = "line "
                    + entry.getKeyNode()
                            .getStartMark()
                            .map(mark -> mark.getLine() + 1)
                            .orElse(0);
            if (!isValue && key.equals("content") && setsConfiguration(mapping)) {
                review.refuse(place + " has 'content' without a value; write content: \"\" to empty the document");
            } else if (isValue) {
                review.warn(place + " has a key without a value, which is an empty text; write \"\" if that is meant");
            }
        }
        visit(entry.getValueNode(), isValue || HAVE_VALUES.contains(key));
    }

    private static boolean setsConfiguration(MappingNode step) {
        return step.getValue().stream()
                .filter(entry -> word(entry.getKeyNode()).equals("type"))
                .allMatch(entry -> word(entry.getValueNode()).equals(Options.bare(SetConfiguration.TYPE)));
    }

    private static String word(Node node) {
        return node instanceof ScalarNode scalar ? Options.bare(scalar.getValue()) : "";
    }

    private static boolean isNumberKeptAsText(String text) {
        return Literal.isNumber(text)
                && (!text.matches("-?\\d{1,30}(\\.\\d{1,30})?")
                        || !new BigDecimal(text).toString().equals(text));
    }
}
