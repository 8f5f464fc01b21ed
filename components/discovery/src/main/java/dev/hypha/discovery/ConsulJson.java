package dev.hypha.discovery;

import dev.hypha.yaml.internal.YamlDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/// Reads the JSON (RFC 8259) in Consul's answers with a parser for YAML 1.2, which includes JSON. The results are only
/// maps, lists, texts, numbers and other simple values, whatever the input is. Unexpected input throws
/// [IllegalArgumentException].
final class ConsulJson {
    /// The longest text that is read, in bytes: thousands of instances.
    static final int LENGTH_MAX = 16 << 20;

    private static final int SHOWN_MAX = 60;

    private ConsulJson() {}

    static @Nullable Object read(String text) {
        // JSON has no aliases, and they could expand to huge values.
        LoadSettingsBuilder rules = LoadSettings.builder()
                .setSchema(new JsonSchema())
                .setAllowDuplicateKeys(false)
                .setMaxAliasesForCollections(0)
                .setCodePointLimit(LENGTH_MAX);
        String start = text.substring(0, Math.min(text.length(), SHOWN_MAX));
        if (text.isEmpty() || "[{".indexOf(text.charAt(0)) < 0) {
            throw new IllegalArgumentException("no JSON list or object: '" + start + "'");
        }
        try {
            Optional<Node> root = YamlDocument.read(text, rules, tag -> {
                throw new YamlEngineException(tag);
            });
            return new StandardConstructor(rules.build()).constructSingleDocument(root);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException("no JSON: '" + start + "'", e);
        }
    }

    static List<?> list(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException("a list was expected, got " + shown(value));
    }

    static Map<?, ?> map(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException("an object was expected, got " + shown(value));
    }

    static String text(@Nullable Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException("a text was expected, got " + shown(value));
    }

    static int port(@Nullable Object value) {
        if (value instanceof Integer port && port >= 1 && port <= 65535) {
            return port;
        }
        throw new IllegalArgumentException("a port was expected, got " + shown(value));
    }

    /// Formats a text as JSON, including the quotes.
    static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < ' ') {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        return out.append('"').toString();
    }

    private static String shown(@Nullable Object value) {
        String text = String.valueOf(value);
        return "'" + text.substring(0, Math.min(text.length(), SHOWN_MAX)) + "'";
    }
}
