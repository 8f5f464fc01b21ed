package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedPathTest {
    private static final Map<String, String> VARIABLES =
            Map.of("HOME", "/home/ann", "OUT", "/out$1", "DAY", "monday", "EMPTY", "");

    @ParameterizedTest
    @CsvSource({
        "~, /home/ann",
        "~/a, /home/ann/a",
        "${OUT}/a, /out$1/a",
        "$OUT/a-$DAY, /out$1/a-monday",
        "%OUT%/a${DAY}b, /out$1/amondayb"
    })
    void homeAndVariablesAreExpandedHereAndRefusedForOthers(String typed, String meant) {
        assertEquals(Path.of(meant), TypedPath.expand(typed, VARIABLES));
        assertTrue(TypedPath.problem(typed).orElseThrow().contains("'" + typed + "'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${UNSET}/a",
                "$EMPTY/a",
                "${OUT:-x}/a",
                "${OUT/a",
                "/a/$(date)",
                "~bob/a",
                "s3://bucket/a",
                "file:/a",
                "\u201C/a\u201D"
            })
    void whatCannotBeExpandedIsRefused(String typed) {
        assertThrows(IllegalArgumentException.class, () -> TypedPath.expand(typed, VARIABLES));
        assertTrue(TypedPath.problem(typed).isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "./~/a", "~backup", "a~/b", "/a/Outer$Inner", "/c$/a", "a%20b%20c", "C://a"})
    void signsWithinNamesStay(String typed) {
        assertEquals(Path.of(typed), TypedPath.expand(typed, VARIABLES));
        assertEquals(Optional.empty(), TypedPath.problem(typed));
    }

    @Test
    void dataThatWasStoredAtALiteralPathIsStillFound(@TempDir Path folder) throws IOException {
        Path stored = Files.createDirectories(folder.resolve("${OUT}/checkpoints"));
        assertEquals(stored, TypedPath.expand(stored.toString(), VARIABLES));
        assertEquals(Optional.empty(), TypedPath.problem(stored.toString()));
    }
}
