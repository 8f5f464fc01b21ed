package dev.hypha.rollout.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A text with its encoding. Its keys can be changed if it is a JSON object or a properties file. A changed text keeps
/// its encoding and line ends, and a properties file also its comments and order.
///
/// @param mark the byte order mark, if there is one
public record Document(String text, Charset charset, String mark) {
    static final int BYTES_MAX = 16 << 20;

    private static final String MARK = "\uFEFF";

    /// Decodes the encodings of [TextFiles], and takes anything else as ISO 8859-1, which keeps every byte.
    public static Document of(byte[] bytes) {
        TextFiles.Encoding encoding = TextFiles.encoding(bytes);
        try {
            return new Document(TextFiles.decode(bytes), encoding.charset(), encoding.markLength() > 0 ? MARK : "");
        } catch (CharacterCodingException e) {
            return new Document(new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1, "");
        }
    }

    static boolean isJson(byte[] bytes) {
        return of(bytes).text().stripLeading().startsWith("{");
    }

    /// Joins the keys of nested maps with dots.
    public static Map<String, Object> flatten(Map<?, ?> nested) {
        Map<String, Object> flat = new LinkedHashMap<>();
        nested.forEach((key, value) -> {
            if (value instanceof Map<?, ?> inner && !inner.isEmpty()) {
                flatten(inner).forEach((rest, leaf) -> flat.put(key + "." + rest, leaf));
            } else {
                flat.put(key.toString(), value);
            }
        });
        return flat;
    }

    Map<String, String> values(boolean json) throws IOException {
        Map<String, String> values = new TreeMap<>();
        flatten(json ? Texts.JSON.convertValue(tree(), Map.class) : properties(text))
                .forEach((key, value) -> values.put(key, json ? Texts.json(value) : value.toString()));
        return values;
    }

    byte[] edit(boolean json, Map<String, Object> set, List<String> remove) throws IOException {
        String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        return (mark
                        + (json
                                ? editJson(set, remove).replaceAll("\r?\n", lineEnd)
                                : editProperties(set, remove, lineEnd)))
                .getBytes(charset);
    }

    private ObjectNode tree() throws IOException {
        try {
            if (!charset.equals(StandardCharsets.ISO_8859_1)
                    && Texts.JSON.readTree(text.isBlank() ? "{}" : text) instanceof ObjectNode object) {
                return object;
            }
        } catch (JsonProcessingException e) { // its message would quote the document
            throw new IOException("the document is not valid JSON"
                    + (e.getLocation() == null
                            ? ""
                            : " in line " + e.getLocation().getLineNr()));
        }
        throw new IOException("the document is not a JSON object in UTF-8; use 'content' to replace it");
    }

    private String editJson(Map<String, Object> set, List<String> remove) throws IOException {
        ObjectNode root = tree();
        remove.forEach(key -> change(root, key, Optional.empty()));
        set.forEach((key, value) -> change(root, key, Optional.of(Texts.JSON.valueToTree(value))));
        return root.toPrettyString() + "\n";
    }

    /// Dots lead into objects, unless the object has a key with these dots.
    private static void change(ObjectNode object, String key, Optional<JsonNode> value) {
        int dot = key.indexOf('.');
        if (dot < 0 || object.has(key)) {
            value.ifPresentOrElse(present -> object.set(key, present), () -> object.remove(key));
        } else if (value.isPresent() || object.path(key.substring(0, dot)).isObject()) {
            change(object.withObjectProperty(key.substring(0, dot)), key.substring(dot + 1), value);
        }
    }

    private String editProperties(Map<String, Object> set, List<String> remove, String lineEnd) throws IOException {
        StringBuilder edited = new StringBuilder();
        Set<String> missing = new LinkedHashSet<>(set.keySet());
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            StringBuilder entry = new StringBuilder(line);
            while (!properties(entry.toString()).isEmpty()
                    && line.replace("\\\\", "").endsWith("\\")) {
                line = lines.hasNext() ? lines.next() : "";
                entry.append(lineEnd).append(line);
            }
            String key = properties(entry.toString()).stringPropertyNames().stream()
                    .findAny()
                    .orElse("");
            missing.remove(key);
            if (set.containsKey(key) || !remove.contains(key)) {
                edited.append(set.containsKey(key) ? line(key, set) : entry).append(lineEnd);
            }
        }
        missing.forEach(key -> edited.append(line(key, set)).append(lineEnd));
        return edited.toString();
    }

    private static Properties properties(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }

    /// `Properties.store` would also escape the colons of addresses.
    private static String line(String key, Map<String, Object> set) {
        Object value = Objects.requireNonNull(set.get(key));
        String text = value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : value.toString();
        return escape(key).replaceAll("[ =:#!]", "\\\\$0") + "=" + escape(text).replaceFirst("^ ", "\\\\ ");
    }

    private static String escape(String text) {
        return text.chars()
                .mapToObj(c -> c == '\\'
                        ? "\\\\"
                        : c < ' ' || c > '~' ? "\\u" + HexFormat.of().toHexDigits((char) c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
