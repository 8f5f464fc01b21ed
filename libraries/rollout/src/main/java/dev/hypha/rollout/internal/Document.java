package dev.hypha.rollout.internal;

import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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

/// A text with its encoding. Its keys can be changed if it is JSON, YAML or a properties file. A changed text keeps its
/// encoding, line ends, comments and order.
///
/// @param mark the byte order mark, if there is one
public record Document(String text, Charset charset, String mark) {
    static final int BYTES_MAX = 16 << 20;

    private static final String MARK = "\uFEFF";

    /// The formats whose keys can be changed.
    enum Format {
        JSON,
        YAML,
        PROPERTIES
    }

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
        return JsonSpans.beginsWithObject(of(bytes).text());
    }

    /// Whether two documents are equal, or the same JSON in different layouts.
    static boolean haveSameValues(Optional<byte[]> one, Optional<byte[]> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() && other.isEmpty();
        }
        try {
            return Arrays.equals(one.get(), other.get())
                    || of(one.get()).values(Format.JSON).equals(of(other.get()).values(Format.JSON));
        } catch (IOException notJson) {
            return false;
        }
    }

    /// Joins the keys of nested maps with dots.
    public static Map<String, Object> flatten(Map<?, ?> nested) {
        Map<String, Object> flat = new LinkedHashMap<>();
        KeyPath.leaves(nested).forEach((key, value) -> flat.put(key.toString(), value));
        return flat;
    }

    Map<String, String> values(Format format) throws IOException {
        boolean isTree = format != Format.PROPERTIES;
        Map<String, String> values = new TreeMap<>();
        flatten(isTree ? tree(format).values() : properties(text))
                .forEach((key, value) -> values.put(key, isTree ? Texts.json(value) : value.toString()));
        return values;
    }

    /// Removes keys, and then sets others.
    ///
    /// @param set may have nested maps
    byte[] edit(Format format, Map<?, ?> set, List<String> remove) throws IOException {
        if (format == Format.PROPERTIES) {
            String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
            return (mark + editProperties(flatten(set), remove, lineEnd)).getBytes(charset);
        }
        TreeEditor tree = tree(format);
        for (String key : remove) {
            tree.remove(KeyPath.of(key));
        }
        for (Map.Entry<KeyPath, Object> each : KeyPath.leaves(set).entrySet()) {
            tree.set(each.getKey(), each.getValue());
        }
        return (mark + tree.text()).getBytes(charset);
    }

    private TreeEditor tree(Format format) throws IOException {
        if (charset.equals(StandardCharsets.ISO_8859_1)) {
            throw new IOException("the document is not " + format + " in UTF-8; use 'content' to replace it");
        }
        return new TreeEditor(text, format == Format.YAML);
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
        String text = Texts.joined(Objects.requireNonNull(set.get(key)));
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
