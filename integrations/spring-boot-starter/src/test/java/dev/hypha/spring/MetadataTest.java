package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ConfigValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The jar describes every key as the documentation does.
class MetadataTest {
    private static final String FILE = "spring-configuration-metadata.json";
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void theJarHasEveryKeyWithDescriptionAndDefault() throws IOException {
        Map<String, Map<String, Object>> documented = new TreeMap<>();
        for (String[] row : rows("configuration.md", "## Keys")) {
            documented.put("hypha." + row[0], property(row[0], row[1], row[2], row[5]));
        }
        ConfigValues.keys().keySet().forEach(key -> assertTrue(documented.containsKey("hypha." + key), key));
        for (String[] row : rows("spring-boot.md", "## Properties")) {
            documented.put(row[0], property(row[0].substring("hypha.".length()), row[1], row[2], row[3]));
        }
        String expected = documented.values().stream()
                .map(JSON::writeValueAsString)
                .collect(Collectors.joining(",\n  ", "{\"properties\": [\n  ", "\n]}\n"));
        Files.writeString(Path.of("target", FILE), expected);
        try (JarFile jar = new JarFile(System.getProperty("starter.jar"))) {
            JsonNode packed = JSON.readTree(jar.getInputStream(jar.getEntry("META-INF/" + FILE)));
            assertTrue(
                    JSON.readTree(expected).equals(packed),
                    "the documented keys have changed: copy target/" + FILE + " to src/main/resources/META-INF");
        }
    }

    /// The cells of a section's table, without markup.
    private static List<String[]> rows(String page, String heading) throws IOException {
        return Files.readAllLines(Path.of("../../docs", page)).stream()
                .dropWhile(line -> !line.equals(heading))
                .dropWhile(line -> !line.startsWith("| `"))
                .takeWhile(line -> line.startsWith("| `"))
                .map(line -> line.substring(2, line.length() - 2)
                        .replaceAll("\\| (none|random|`listen`) \\|", "|  |")
                        .replaceAll("\\[[^]]*]\\(#[^)]*\\)", page)
                        .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                        .replace("`", "")
                        .split(" \\| ", -1))
                .toList();
    }

    private static Map<String, Object> property(String key, String kind, String standard, String meaning) {
        String type = type(key, kind);
        Map<String, Object> property = new LinkedHashMap<>();
        property.put("name", "hypha." + key);
        property.put("type", type);
        if (!standard.isEmpty()) {
            property.put("defaultValue", type.matches("java.lang.(Boolean|Long)") ? JSON.readTree(standard) : standard);
        }
        assertFalse(meaning.isBlank(), key);
        property.put("description", meaning + " Value: " + kind + ".");
        return property;
    }

    private static String type(String key, String kind) {
        return switch (ConfigValues.keys().getOrDefault(key, ConfigValues.Shape.SINGLE)) {
            case MAP -> "java.util.Map<java.lang.String,java.lang.String>";
            case LIST -> "java.util.List<java.lang.String>";
            case SINGLE -> {
                if (kind.startsWith("duration")) {
                    yield "java.time.Duration";
                } else if (kind.equals("true or false")) {
                    yield "java.lang.Boolean";
                }
                yield kind.matches("number|\\d+ (and|to) .*") ? "java.lang.Long" : "java.lang.String";
            }
        };
    }
}
