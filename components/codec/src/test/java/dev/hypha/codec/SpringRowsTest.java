package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedCaseInsensitiveMap;

/// The maps of `JdbcTemplate.queryForList`.
@SuppressWarnings("unchecked") // of values that have arrived
class SpringRowsTest {
    record Page(List<Map<String, Object>> rows) {}

    private static final AllPaths PATHS = new AllPaths(List.of(Page.class));
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of(Sample.catalogueOf(List.of())));

    @Test
    void rowKeepsItsOrderAndFindsColumnsInAnyCase() {
        Map<String, Object> row = row("Straße", "NAME", "id", "İL");
        row.put("Note", null);
        for (Map<String, Object> sent : List.of(row, Collections.unmodifiableMap(row), copyOf(row))) {
            PATHS.check(sent, got -> assertAlike(row, (Map<String, Object>) got));
            PATHS.check(new Page(List.of(sent, sent)), got -> assertAlike(row, ((Page) got).rows.getLast()));
        }
    }

    @Test
    void rowChangesAsTheOriginalDoes() {
        Map<String, Object> original = row();
        Map<String, Object> copy = copyOf(original);
        List<Function<Map<String, Object>, Object>> changes = List.of(
                map -> map.put("Name", 1),
                map -> map.put("Id", 2),
                map -> map.put("Name", 3),
                map -> map.put("NAME", 4),
                map -> map.putIfAbsent("ID", 5),
                map -> map.entrySet().iterator().next().setValue(6),
                map -> map.remove("id"),
                map -> map.keySet().remove("name"));
        for (var change : changes) {
            assertEquals(change.apply(original), change.apply(copy));
            assertAlike(original, copy);
        }
    }

    @Test
    void columnsThatWouldBecomeOneAreRefused() {
        RefusalTest.assertCode("HYP-WIRE-002", () -> copyOf(row("sira", "sıra")));
    }

    @Test
    void olderNodesGetASortedMapThatIgnoresCase() {
        Map<String, Object> sorted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sorted.putAll(row("a", "B"));
        assertEquals(hex(sorted).replaceFirst("^(.{6})02", "$18200"), hex(row("a", "B")));
    }

    private static void assertAlike(Map<String, Object> row, Map<String, Object> got) {
        assertEquals(new ArrayList<>(row.entrySet()), new ArrayList<>(got.entrySet()));
        for (String key : Arrays.asList("STRAßE", "name", "ID", "İL".toLowerCase(Locale.ROOT), "NOTE", "other", null)) {
            assertEquals(row.get(key), got.get(key), key);
            assertEquals(row.containsKey(key), got.containsKey(key), key);
        }
    }

    private static Map<String, Object> row(String... columns) {
        Map<String, Object> row = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
        for (String each : columns) {
            row.put(each, row.size());
        }
        return row;
    }

    private static Map<String, Object> copyOf(Map<String, Object> row) {
        return (Map<String, Object>) CODEC.copy(row);
    }

    private static String hex(Object value) {
        return HexFormat.of().formatHex(Wire.bytes(CODEC, value));
    }
}
