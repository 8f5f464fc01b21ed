package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.codec.Sample.Box;
import dev.hypha.codec.Sample.Color;
import dev.hypha.codec.Sample.Line;
import dev.hypha.spi.ValueCodec;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// What released versions have written is read as what it was. `released-values.txt` holds their bytes, which nobody
/// can make anew; a value that comes later gets a line from the release that first has it.
class ReleasedBytesTest {
    private static final ValueCodec CODEC = new ForyCodec(CatalogueSet.of(Sample.catalogue()));

    @Test
    void releasedBytesAreReadAsWhatTheyWere() throws IOException {
        Map<String, Object> values = values();
        List<String> lines = lines();
        assertEquals(values.size(), lines.size());
        for (String line : lines) {
            int equals = line.indexOf('=');
            String name = line.substring(0, equals);
            Object got = Wire.value(CODEC, HexFormat.of().parseHex(line.substring(equals + 1)));
            assertEquals("", Same.difference(values.get(name), got), name);
        }
    }

    /// By name, as the file has them.
    static Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("text", "Grüße, “日本” 😀 and plain letters");
        values.put("decimal", new BigDecimal("-12345678901234567890.50"));
        values.put("integer", BigInteger.TWO.pow(200));
        values.put("locale", Locale.CANADA_FRENCH);
        values.put("variant", Locale.of("de", "CH", "1996"));
        values.put("zoned", ZonedDateTime.of(2026, 10, 25, 2, 30, 1, 5, ZoneId.of("Europe/Berlin")));
        values.put("offset", ZonedDateTime.of(LocalDateTime.MAX, ZoneOffset.ofTotalSeconds(-1)));
        values.put("times", List.of(Instant.MAX, Duration.ofNanos(-1), OffsetTime.MIN, Period.of(1, 2, 3)));
        values.put("others", Arrays.<Object>asList(URI.create("a:b"), BitSet.valueOf(new long[] {5}), null, 'x', -0.0));
        values.put("list", new ArrayList<>(Arrays.asList(1, "a", null)));
        values.put("immutable", List.of(1, 2, 3));
        values.put("deque", new ArrayDeque<>(List.of(2, 1)));
        values.put("set", new LinkedHashSet<>(List.of("b", "a")));
        values.put("sorted", new TreeSet<>(List.of("b", "a")).descendingSet());
        values.put("map", new LinkedHashMap<>(Map.of("k", List.of(1))));
        values.put("sorted map", new TreeMap<>(Map.of(2, "b", 1, "a")));
        values.put("enums", new EnumMap<>(Map.of(TimeUnit.DAYS, EnumSet.of(Color.GREEN))));
        values.put("keys", setOf(ConcurrentHashMap.newKeySet()));
        values.put("view", Collections.unmodifiableMap(new TreeMap<>(Map.of("a", Optional.of(1)))));
        values.put("arrays", new Object[] {new int[] {1}, new String[] {"a", null}, new long[][] {{1}}, new Line[1]});
        values.put("record", new Box<>(new Line("a", 1)));
        values.put("records", List.of(new Line("a", 1), new Line("b", 2), new NodeId("n")));
        return values;
    }

    private static Object setOf(java.util.Set<String> set) {
        Collections.addAll(set, "a", "b");
        return set;
    }

    private static List<String> lines() throws IOException {
        try (InputStream in = ReleasedBytesTest.class.getResourceAsStream("released-values.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
