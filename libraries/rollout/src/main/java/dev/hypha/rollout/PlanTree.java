package dev.hypha.rollout;

import dev.hypha.rollout.internal.Texts;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Reads the text of a plan into maps, lists, texts, numbers and booleans. Tags create no objects.
final class PlanTree {
    private static final int DEPTH_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?");

    private final Consumer<String> problems;

    /// Aliases must not make the plan larger than it could be without them.
    private long room = 2L * Plan.LENGTH_MAX;

    private PlanTree(Consumer<String> problems) {
        this.problems = problems;
    }

    static Optional<Map<String, Object>> read(Plan plan, Consumer<String> problems) {
        try {
            LoadSettings settings = LoadSettings.builder()
                    .setLabel("the plan")
                    .setMaxAliasesForCollections(Integer.MAX_VALUE)
                    .build();
            if (new Compose(settings).composeString(withoutTabs(plan.text())).orElse(null)
                    instanceof MappingNode root) {
                return Optional.of(new PlanTree(problems).map(root, 0));
            }
            problems.accept("it must have keys and values, such as 'name: faster-checkout'");
        } catch (YamlEngineException e) {
            problems.accept("it is no YAML or JSON (within { } and [ ], put ${...} in quotes): " + Texts.of(e));
        } catch (StackOverflowError e) {
            problems.accept("it is nested too deeply");
        }
        return Optional.empty();
    }

    /// JSON may be indented with tabs, which YAML refuses.
    private static String withoutTabs(String text) {
        return text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
    }

    private Object value(Node node, int depth) {
        room -= 1 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        if (depth > DEPTH_MAX || room < 0) {
            throw new YamlEngineException("it is nested too deeply, or its aliases make it too large");
        }
        return switch (node) {
            case MappingNode mapping -> map(mapping, depth);
            case SequenceNode sequence ->
                sequence.getValue().stream().map(each -> value(each, depth + 1)).toList();
            case ScalarNode scalar -> scalar.isPlain() ? plain(scalar) : scalar.getValue();
            default -> throw new YamlEngineException("it has a value of an unknown kind");
        };
    }

    /// A number stays a text if it would not be printed as it was written, such as `007`.
    private Object plain(ScalarNode scalar) {
        String text = scalar.getValue();
        if (text.equals("null") || text.equals("~")) {
            problems.accept(
                    line(scalar) + " has null, which plans do not use; leave the key out, or put the word in quotes");
        } else if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        return NUMBER.matcher(text).matches() && new BigDecimal(text).toString().equals(text)
                ? new BigDecimal(text)
                : text;
    }

    private Map<String, Object> map(MappingNode mapping, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (NodeTuple each : mapping.getValue()) {
            String key = value(each.getKeyNode(), depth + 1).toString();
            if (map.put(key, value(each.getValueNode(), depth + 1)) != null) {
                problems.accept(line(each.getKeyNode()) + " repeats the key '" + key + "'");
            }
        }
        return map;
    }

    private static String line(Node node) {
        return "line " + node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    }
}
