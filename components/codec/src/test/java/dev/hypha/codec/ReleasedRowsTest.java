package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.LinkedCaseInsensitiveMap;

/// A row of `JdbcTemplate` that a release has stored or sent keeps its order, and finds its columns in any case.
class ReleasedRowsTest {
    private static final String FIXTURE = "spring-row.hex";
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of(Sample.catalogueOf(List.of())));

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], FIXTURE), hex(row()));
    }

    private static Map<String, Object> row() {
        Map<String, Object> row = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
        row.put("Straße", "Ring 1");
        row.put("NAME", null);
        row.put("id", 7L);
        return row;
    }

    private static String hex(Object value) {
        return HexFormat.of().formatHex(Wire.bytes(CODEC, value)) + "\n";
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aRowIsReadAndWrittenAsByARelease(Path fixture) throws IOException {
        String released = Files.readString(fixture);
        Map<?, ?> read = (Map<?, ?>) Wire.value(CODEC, HexFormat.of().parseHex(released.strip()));

        assertEquals(List.copyOf(row().entrySet()), List.copyOf(read.entrySet()));
        assertEquals(7L, read.get("ID"));
        assertEquals(released, hex(row()));
    }
}
