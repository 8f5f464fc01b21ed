package dev.hypha.blobs.internal.files;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// At which addresses a caller can make a worker read and write. No test opens one.
class StoreServersTest {
    private static boolean allows(String address) {
        return StoreServers.parse(address)
                .filter(new StoreServers(List.of("https://s3.example.org"))::include)
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://s3.example.org/films/a?b", "https://films.S3.example.org:443/a"})
    void aServerIncludesItsBuckets(String address) {
        assertTrue(allows(address));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://s3.example.org/a",
                "https://s3.example.org:8443/a",
                "https://nos3.example.org/a",
                "https://s3.example.org.example.net/a",
                "https://s3.example.org@example.net/a",
                "https://example.net/s3.example.org",
                "file://s3.example.org/a",
                ""
            })
    void nothingElseIsAllowed(String address) {
        assertFalse(allows(address));
    }
}
