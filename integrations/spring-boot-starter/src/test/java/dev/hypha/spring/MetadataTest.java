package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ConfigValues;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The jar describes every key. `KeyFilesTest` in the module `compatibility` generates the file.
class MetadataTest {
    @Test
    void theJarDescribesEveryKey() throws IOException {
        Set<String> missing = new TreeSet<>(ConfigValues.keys().keySet());
        try (JarFile jar = new JarFile(System.getProperty("starter.jar"))) {
            JsonNode packed = new JsonMapper()
                    .readTree(jar.getInputStream(jar.getEntry("META-INF/spring-configuration-metadata.json")));
            for (JsonNode property : packed.get("properties")) {
                if (!property.get("description").asString().isBlank()) {
                    missing.remove(property.get("name").asString().substring("hypha.".length()));
                }
            }
        }
        assertEquals(Set.of(), missing);
    }
}
