package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Fory has other code for each kind of type argument, and ends a chunk after 255 entries.
class NullEntryTest {
    public record Key(int number) {}

    public record Maps(
            Map<String, String> texts,
            Map<Key, List<Key>> lists,
            Map<List<String>, Key> records,
            Map<Object, Long> anyKeys,
            Map<String, Object> anyValues,
            Object untyped) {}

    private static final ForyCodec CODEC =
            new ForyCodec(CatalogueSet.of(Sample.catalogueOf(List.of(Maps.class, Key.class))));

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "2, 1", "9, 4", "600, 254", "600, 255", "600, 256", "600, 599"})
    void itKeepsItsPlace(int size, int place) {
        Maps sent = new Maps(
                map(size, place, String::valueOf, String::valueOf),
                map(size, place, Key::new, i -> List.of(new Key(i))),
                Collections.unmodifiableMap(map(size, place, i -> List.of("k" + i), Key::new)),
                map(size, place, i -> i % 2 == 0 ? "k" + i : new Key(i), i -> i == 3 ? null : Long.valueOf(i)),
                map(size, place, String::valueOf, Key::new),
                map(size, place, Key::new, Key::new));
        assertEquals(sent.toString(), Wire.value(CODEC, Wire.bytes(CODEC, sent)).toString());

        Maps hashed = new Maps(
                new HashMap<>(sent.texts),
                new HashMap<>(sent.lists),
                new HashMap<>(sent.records),
                new HashMap<>(sent.anyKeys),
                new HashMap<>(sent.anyValues),
                new HashMap<>(sent.lists));
        assertEquals(hashed, Wire.value(CODEC, Wire.bytes(CODEC, hashed)));
    }

    private static <K, V> Map<K, V> map(int size, int place, IntFunction<K> keys, IntFunction<V> values) {
        Map<K, V> map = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            map.put(i == place ? null : keys.apply(i), i == place ? null : values.apply(i));
        }
        return map;
    }
}
