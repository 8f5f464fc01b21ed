package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfigException;
import dev.hypha.spi.internal.ObjectPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws_access_key_id = ID\naws_secret_access_key = s/+=\n",
                "# ours\r\n[shop]\r\naws_access_key_id=ID\r\naws_secret_access_key=s/+= \r\n",
                "[default]\naws_access_key_id=ID\naws_secret_access_key=s/+=\n[other]\naws_access_key_id=x",
                "export AWS_ACCESS_KEY_ID=\"ID\"\nexport AWS_SECRET_ACCESS_KEY='s/+='",
                "Access key ID,Secret access key\r\nID,s/+=\r\n"
            })
    void keysAreReadAsPeopleSaveThem(String text) throws IOException {
        for (var encoding : List.of(UTF_8, StandardCharsets.UTF_16)) {
            var keys = new KeysFile(Files.writeString(folder.resolve("keys"), text, encoding)).resolveCredentials();
            assertEquals(List.of("ID", "s/+="), List.of(keys.accessKeyId(), keys.secretAccessKey()));
        }
    }

    @Test
    void aFileWithoutKeysIsNamedWithoutItsContent() throws IOException {
        Path file = Files.writeString(folder.resolve("keys"), "hidden:hidden");
        assertRefused(() -> new KeysFile(file), "aws_access_key_id");
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint, http://store.invalid, s3.insecure",
        "endpoint, https://id:hidden@store.invalid, without keys",
        "endpoint, store.invalid:9000, such as https://",
        "timeout, soon, a duration",
        "find-role, yes, choose one",
        "keys-file, '', HYPHA_S3_KEYS_FILE",
        "secret-key, hidden, no settings [s3.secret-key]"
    })
    void aWrongSettingHasItsRemedy(String key, String value, String remedy) {
        Map<String, String> settings = new HashMap<>(Map.of("keys-file", "keys"));
        settings.put(key, value);
        assertRefused(() -> S3Settings.of(settings), remedy);
    }

    @Test
    void keysInAPathAreNotRepeated() {
        assertRefused(() -> ObjectPath.parse("s3://id:hidden/more@bucket/a"), "section s3");
    }

    @Test
    void noKeyLeadsOutOfTheCache() {
        assertEquals(Path.of("_", "_", "_", "day=1", ".._a"), ObjectPath.localNames("/../../day=1/..\\a"));
    }

    @Test
    void aConfigurationNamesBucketsOnlyForTheirStore() throws IOException {
        Path file = folder.resolve("node.yaml");
        var config = ClusterConfig.load(Files.writeString(file, "jobs: {store: s3, path: 's3://shop/jobs'}"), Map.of());
        assertHas(config.toString(), "jobs.path=s3://shop/jobs");
        Files.writeString(file, "jobs: {store: file, path: 's3://shop/jobs'}");
        assertHas(
                assertThrows(ConfigException.class, () -> ClusterConfig.load(file, Map.of()))
                        .getMessage(),
                "store: s3");
    }

    private static void assertRefused(Callable<?> action, String remedy) {
        String message =
                assertThrows(IllegalArgumentException.class, action::call).getMessage();
        assertHas(message, remedy);
        assertFalse(message.contains("hidden"), message);
    }
}
