package dev.hypha.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.yaml.internal.YamlDocument;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Reads YAML or JSON into maps, lists, texts, numbers and booleans. Tags create no objects.
public final class YamlValues {
    private static final int DEPTH_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?");

    private final Consumer<String> problems;

    /// Aliases must not make the file larger than it could be without them.
    private long room;

    private YamlValues(int lengthMax, Consumer<String> problems) {
        this.room = 2L * lengthMax;
        this.problems = problems;
    }

    /// Reads a text that has keys and values.
    ///
    /// @param label names the text in messages
    /// @param lengthMax the longest text that the caller accepts
    /// @param problems receives each mistake
    public static Optional<Map<String, Object>> read(
            String text, String label, int lengthMax, Consumer<String> problems) {
        try {
            LoadSettingsBuilder rules =
                    LoadSettings.builder().setLabel(label).setMaxAliasesForCollections(Integer.MAX_VALUE);
            if (YamlDocument.read(text, rules, problems).orElse(null) instanceof MappingNode root) {
                return Optional.of(new YamlValues(lengthMax, problems).map(root, 0));
            }
            problems.accept("it must have keys and values, such as 'name: faster-checkout'");
        } catch (YamlEngineException e) {
            problems.accept("it is no YAML or JSON"
                    + (text.contains("${") ? " (within { } and [ ], put ${...} in quotes): " : ": ")
                    + String.valueOf(e.getMessage()).replaceFirst("(?s)^(.{400}).+", "$1..."));
        }
        return Optional.empty();
    }

    /// Reads a file in UTF-8, UTF-16 or UTF-32. A file that is far too long is cut, but stays longer than
    /// `lengthMax`.
    ///
    /// @throws java.nio.charset.CharacterCodingException if it has another encoding
    public static String text(Path file, int lengthMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = TextEncoding.utf8(file, in, Optional.empty()).readNBytes(4 * lengthMax);
            return bytes.length == 4 * lengthMax
                    ? new String(bytes, UTF_8)
                    : UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (TextException e) {
            throw new CharacterCodingException();
        }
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
                    line(scalar) + " has null, which is no value here; leave the key out, or put the word in quotes");
        } else if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        return NUMBER.matcher(text).matches() && new BigDecimal(text).toString().equals(text)
                ? new BigDecimal(text)
                : text;
    }

    private Map<String, Object> map(MappingNode mapping, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        Map<String, Object> merged = new LinkedHashMap<>();
        for (NodeTuple each : mapping.getValue()) {
            String key = value(each.getKeyNode(), depth + 1).toString();
            if (key.equals("<<") && each.getKeyNode() instanceof ScalarNode scalar && scalar.isPlain()) {
                merge(each.getValueNode(), merged, depth);
            } else if (map.put(key, value(each.getValueNode(), depth + 1)) != null) {
                problems.accept(line(each.getKeyNode()) + " repeats the key '" + key + "'");
            }
        }
        merged.forEach(map::putIfAbsent);
        return map;
    }

    /// Of several maps, the earlier one wins.
    private void merge(Node source, Map<String, Object> merged, int depth) {
        Object value = value(source, depth + 1);
        for (Object each : value instanceof List<?> list ? list : List.of(value)) {
            if (each instanceof Map<?, ?> map) {
                map.forEach((key, inherited) -> merged.putIfAbsent(key.toString(), inherited));
            } else {
                problems.accept(line(source) + " has a value that << cannot merge; write an alias such as *defaults");
            }
        }
    }

    private static String line(Node node) {
        return "line " + node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    }
}
