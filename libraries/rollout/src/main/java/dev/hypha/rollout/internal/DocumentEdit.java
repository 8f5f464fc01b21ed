package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.text.Options;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// What a step `set-configuration` does to its document.
///
/// @param content a text, or keys and values
/// @param format such as `json` or `xml`; empty to tell from the document
record DocumentEdit(Optional<Object> content, Map<String, Object> set, List<String> remove, String format) {

    static DocumentEdit of(Options options, Optional<URI> target) {
        String ending = Options.bare(target.map(URI::getPath).orElse("")).replaceFirst("(?s).*[./]", "");
        DocumentEdit edit = new DocumentEdit(
                options.value("content"),
                options.map("set"),
                options.texts("remove"),
                Options.bare(
                        options.text("format", ending.matches("jsonc?|properties|ya?ml|xml|toml|ini") ? ending : "")));
        if (edit.content().isEmpty() == (edit.set().isEmpty() && edit.remove().isEmpty())) {
            options.problem(
                    "set",
                    "and 'remove' change keys, and 'content' replaces the document; use exactly one of the two ways");
        } else if (edit.content().isEmpty() && !edit.format().matches("|jsonc?|ya?ml|properties")) {
            options.problem(
                    "format",
                    "must be json, yaml or properties to change keys, was '" + edit.format()
                            + "'; 'content' replaces any document");
        }
        return edit;
    }

    /// Why the content cannot be written in the document's format.
    Optional<String> misfit() {
        return content.filter(value -> (value instanceof List && format.equals("properties"))
                        || ((value instanceof Map || value instanceof List) && format.matches("xml|toml|ini")))
                .map(_ -> "'content' has keys or a list, which would be written as JSON and not as " + format
                        + "; write the document as a text, or add 'format: json'");
    }

    byte[] apply(Optional<byte[]> current) throws IOException {
        if (content.isEmpty()) {
            return Document.of(current.orElse(new byte[0])).edit(formatOf(current), set, remove);
        } else if (misfit().isPresent()) {
            throw new IOException(misfit().orElseThrow());
        } else if (content.get() instanceof Map<?, ?> keys && format.equals("properties")) {
            return Document.of(new byte[0]).edit(Document.Format.PROPERTIES, keys, List.of());
        }
        return (content.get() instanceof String text ? text : Texts.json(content.get())).getBytes(UTF_8);
    }

    /// Any text can be read as properties, and much as YAML, so these formats are never guessed.
    Document.Format formatOf(Optional<byte[]> document) throws IOException {
        if (format.equals("properties")) {
            return Document.Format.PROPERTIES;
        } else if (format.matches("ya?ml")) {
            return Document.Format.YAML;
        } else if (format.startsWith("json")
                || document.filter(Document::isJson).isPresent()) {
            return Document.Format.JSON;
        }
        throw new IOException("the format of the document is not known; add 'format: json', 'format: yaml' or"
                + " 'format: properties' to the step");
    }

    /// The keys whose values differ. A document whose keys cannot be read counts as the one key "".
    Set<String> differingKeys(byte[] one, byte[] other) {
        try {
            Document.Format both = formatOf(Optional.of(one));
            Map<String, String> first = Document.of(one).values(both);
            Map<String, String> second = Document.of(other).values(both);
            Set<String> keys = new TreeSet<>(first.keySet());
            keys.addAll(second.keySet());
            keys.removeIf(key -> first.containsKey(key) && first.get(key).equals(second.get(key)));
            return keys;
        } catch (IOException | IllegalArgumentException e) {
            return Arrays.equals(one, other) ? Set.of() : Set.of("");
        }
    }
}
