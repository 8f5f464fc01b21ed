package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.spi.internal.DeclaredKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeKeysTest {
    /// What other keys of their sections they need.
    private static final String BASE = """
            {s3: {keys-file: keys}, durable: {path: calls}, coordination: {algorithm: raft, members: [a], folder: raft}}
            """;

    @ParameterizedTest
    @CsvSource({"1.5GB, 1610612736", "512m, 536870912", "400_000_000, 400000000"})
    void everyKeyOfBytesTakesASize(String size, String bytes, @TempDir Path folder) throws Exception {
        List<DeclaredKey> keys = ConfigurationTest.todaysKeys().stream()
                .filter(key -> key.text().endsWith("-bytes"))
                .toList();
        ClusterConfig config = ClusterConfig.load(
                Files.writeString(folder.resolve("hypha.yaml"), BASE),
                keys.stream().collect(Collectors.toMap(DeclaredKey::variable, _ -> size)));

        assertTrue(keys.size() >= 9, keys::toString);
        keys.forEach(key -> assertEquals(bytes, config.observation().settings().get(key.text()), key.text()));
    }
}
