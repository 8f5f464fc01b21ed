package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Nodes of two releases agree on a fixed form by its id alone, so the id and the bytes of each kind of component stay.
@SuppressWarnings("ArrayRecordComponent") // Same compares arrays by their content
class ReleasedFixedFormsTest {
    private static final String FIXTURE = "fixed-forms.tsv";

    public enum Size {
        SMALL,
        LARGE
    }

    public record Primitives(boolean a, byte b, short c, char d, int e, long f, float g, double h) {}

    public record Boxes(Boolean a, Byte b, Short c, Character d, Integer e, Long f, Float g, Double h) {}

    public record PrimitiveArrays(
            boolean[] a, byte[] b, short[] c, char[] d, int[] e, long[] f, float[] g, double[] h) {}

    public record Times(Instant a, Duration b, LocalDate c, LocalTime d, LocalDateTime e, OffsetDateTime f) {}

    public record Item(String name, UUID id, BigDecimal price, Size size) {}

    public record Containers(
            Item item, Optional<Long> optional, List<Item> list, Set<String> set, Map<Size, Item> map) {
        List<Class<?>> kinds() {
            return Stream.of(list, set, map)
                    .filter(Objects::nonNull)
                    .<Class<?>>map(Object::getClass)
                    .toList();
        }
    }

    private static final List<Class<?>> TYPES = List.of(ReleasedFixedFormsTest.class.getClasses());
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of(Sample.catalogueOf(TYPES)));

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.write(
                Path.of(arguments[0], FIXTURE),
                values().entrySet().stream()
                        .map(each -> each.getKey() + "\t" + hex(each.getValue()))
                        .toList());
    }

    private static String hex(Object value) {
        return HexFormat.of().formatHex(Wire.bytes(CODEC.agreedWith(Set.copyOf(CODEC.fixedForms())), value));
    }

    private static Map<String, Object> values() {
        OffsetDateTime time = OffsetDateTime.parse("1969-03-01T12:34:56.000000789-03:30");
        Item item = new Item("thé 茶 🍵", new UUID(1, -2), new BigDecimal("-1.50"), Size.SMALL);
        List<Item> items = Arrays.asList(item, null);
        List<String> words = Arrays.asList("b", "a", null);
        Map<Size, Item> bySize = Map.of(Size.LARGE, item);
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("primitives", new Primitives(true, (byte) -2, (short) 300, '茶', -70_000, 1L << 40, 1.5f, -0.1));
        all.put("boxes", new Boxes(true, (byte) -2, (short) 300, '茶', -70_000, 1L << 40, 1.5f, -0.1));
        all.put("null boxes", new Boxes(null, null, null, null, null, null, null, null));
        all.put(
                "arrays",
                new PrimitiveArrays(
                        new boolean[] {true, false},
                        new byte[] {1, -2},
                        new short[] {3, -4},
                        new char[] {'a', '茶'},
                        new int[] {5, -6},
                        new long[] {7, -8},
                        new float[] {1.5f},
                        new double[] {-0.1}));
        all.put("null arrays", new PrimitiveArrays(null, null, null, null, null, null, null, null));
        all.put(
                "times",
                new Times(
                        time.toInstant(),
                        Duration.ofMillis(-1_500),
                        time.toLocalDate(),
                        time.toLocalTime(),
                        time.toLocalDateTime(),
                        time));
        all.put("null times", new Times(null, null, null, null, null, null));
        all.put("item", item);
        all.put("null item", new Item(null, null, null, null));
        all.put("immutable", new Containers(item, Optional.of(9L), List.of(item), Set.of("a"), bySize));
        all.put(
                "hashed",
                new Containers(
                        null, Optional.empty(), new ArrayList<>(items), new HashSet<>(words), new HashMap<>(bySize)));
        all.put(
                "linked",
                new Containers(
                        null,
                        Optional.empty(),
                        items.stream().toList(),
                        new LinkedHashSet<>(words),
                        new LinkedHashMap<>(bySize)));
        all.put("null containers", new Containers(null, Optional.empty(), null, null, null));
        all.put("immutable list", List.of(item));
        all.put("mutable list", new ArrayList<>(items));
        return all;
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachValueIsReadAndWrittenAsByARelease(Path fixture) throws IOException {
        for (String line : Files.readAllLines(fixture)) {
            String[] cells = line.split("\t", 2);
            Object sent = values().get(cells[0]);
            byte[] bytes = HexFormat.of().parseHex(cells[1]);
            Object read = Wire.value(CODEC, bytes);

            assertEquals(sent instanceof List ? FixedForms.LIST_MARK : FixedForms.MARK, bytes[0], cells[0]);
            assertEquals("", Same.difference(sent, read), cells[0]);
            assertEquals(cells[1], hex(sent), cells[0]);
            if (sent instanceof Containers containers) {
                assertEquals(containers.kinds(), ((Containers) read).kinds(), cells[0]);
            }
        }
    }

    @Test
    void theRecordsHaveEachLeaf() {
        Set<String> missing = new TreeSet<>(
                Stream.of(FixedLeaf.values()).map(FixedLeaf::definition).toList());
        TYPES.stream()
                .filter(Class::isRecord)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .forEach(each -> missing.remove(each.getType().getSimpleName()));

        assertEquals(Set.of(), missing, "add a record with these, and a value of it");
    }
}
