package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.testkit.internal.Await;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A record in its fixed form arrives as it does through Fory.
class FixedFormTest {
    public enum Size {
        SMALL,
        LARGE
    }

    public record Item(int count, Size size) {}

    public record Order(String customer, List<Item> items, Optional<BigDecimal> price) {}

    private static final ForyCodec ORDERS = codec(List.of(Order.class, Item.class, Size.class));
    private static final Order ORDER =
            new Order("ab", List.of(new Item(7, Size.SMALL)), Optional.of(new BigDecimal("1.50")));

    private static ForyCodec codec(List<Class<?>> types) {
        return new ForyCodec(CatalogueSet.of(Sample.catalogueOf(types)));
    }

    private static ValueCodec agreed(ForyCodec from, ForyCodec to) {
        return from.agreedWith(Set.copyOf(to.fixedForms()));
    }

    @Test
    void theBytesAreThoseOfTheProtocol() {
        assertEquals(
                "f198b4e47ffdfcc3c0036162010001010700000001010101960000000000000002",
                HexFormat.of().formatHex(Wire.bytes(agreed(ORDERS, ORDERS), ORDER)));
    }

    @Test
    void aListHasTheFormIfItsElementsAreOfOneRecord() {
        ValueCodec agreed = agreed(ORDERS, ORDERS);
        List<Order> orders = new ArrayList<>(Arrays.asList(ORDER, null));
        assertEquals(
                "f298b4e47ffdfcc3c001020103616201000101070000000101010196000000000000000200",
                HexFormat.of().formatHex(Wire.bytes(agreed, orders)));
        assertEquals(orders, Wire.roundTrip(agreed, orders));

        List<Record> mixed = List.of(ORDER, new Item(1, Size.LARGE));
        assertArrayEquals(Wire.bytes(ORDERS, mixed), Wire.bytes(agreed, mixed));
        assertEquals(FixedForms.MARK, Wire.bytes(agreed, ORDER)[0]);
    }

    @Test
    void oddValuesOfAllLeavesArrive() throws ReflectiveOperationException {
        List<Object> values = OddValues.all(new Random(1));
        List<Class<?>> leaves = values.stream()
                .<Class<?>>map(Object::getClass)
                .distinct()
                .filter(each -> FixedLeaf.of(each) != null)
                .toList();
        assertEquals(FixedLeaf.values().length, leaves.size(), leaves::toString);
        StringBuilder source = new StringBuilder("package odd; import java.util.*; public class Records {");
        for (Class<?> each : leaves) {
            source.append("public record R%1$d(%2$s plain, %3$s none, List<%3$s> list, Optional<%3$s> some) {}"
                    .formatted(
                            leaves.indexOf(each),
                            MethodType.methodType(each).unwrap().returnType().getTypeName(),
                            each.getTypeName()));
        }
        Compiled compiled = new Compiled("odd.Records", source + "}");
        ForyCodec codec = codec(List.of(compiled.type("odd.Records").getDeclaredClasses()));
        for (Object each : values) {
            if (leaves.contains(each.getClass())) {
                Object sent = compiled.type("odd.Records$R" + leaves.indexOf(each.getClass()))
                        .getConstructors()[0]
                        .newInstance(each, null, new ArrayList<>(Arrays.asList(each, null)), Optional.of(each));
                byte[] bytes = Wire.bytes(agreed(codec, codec), sent);
                assertTrue(bytes[0] == FixedForms.MARK || each instanceof BigDecimal, sent::toString);
                assertEquals("", Same.difference(sent, Wire.value(codec, bytes)));
            }
        }
    }

    @Test
    void listsArriveAsTheSameKindAsThroughFory() {
        Item item = new Item(1, null);
        for (int size : List.of(0, 1, 3, FixedForm.Budget.OBJECTS_MAX, 500)) {
            List<Item> items = Collections.nCopies(size, item);
            List<Item> nulls = Collections.nCopies(size, null);
            for (List<Item> each : List.of(
                    List.copyOf(items),
                    new ArrayList<>(items),
                    items.stream().toList(),
                    nulls.stream().toList(),
                    Arrays.asList(items.toArray(Item[]::new)))) {
                Order sent = new Order(null, each, Optional.empty());
                Order got = (Order) Wire.roundTrip(agreed(ORDERS, ORDERS), sent);
                assertEquals(sent, got);
                assertEquals(
                        ((Order) Wire.roundTrip(ORDERS, sent)).items().getClass(),
                        got.items().getClass(),
                        size + " in " + each.getClass());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"int b, int a", "int a, int c", "int a, long b", "int a, Integer b", "int a, int b, int c"})
    void anotherDefinitionGetsTheUsualForm(String components) throws ReflectiveOperationException {
        Class<?> own = new Compiled("odd.R", "package odd; public record R(int a, int b) {}").type("odd.R");
        ForyCodec here = codec(List.of(own));
        ForyCodec there = codec(
                List.of(new Compiled("odd.R", "package odd; public record R(" + components + ") {}").type("odd.R")));
        Object sent = own.getConstructors()[0].newInstance(1, 2);
        assertArrayEquals(Wire.bytes(here, sent), Wire.bytes(agreed(here, there), sent));
        byte[] fixed = Wire.bytes(agreed(here, here), sent);
        assertThrows(WireException.class, () -> Wire.value(there, fixed));
    }

    @Test
    void damagedBytesAreAValueOrARefusal() {
        Random random = new Random(1);
        byte[] whole = Wire.bytes(agreed(ORDERS, ORDERS), ORDER);
        for (int round = 0; round < 5_000; round++) {
            byte[] bytes = Arrays.copyOf(whole, random.nextBoolean() ? whole.length : 2 + random.nextInt(whole.length));
            bytes[1 + random.nextInt(bytes.length - 1)] = (byte) random.nextInt();
            try {
                assertEquals(Order.class, Wire.value(ORDERS, bytes).getClass());
            } catch (WireException e) {
                assertTrue(e.getMessage().startsWith("HYP-"), e::toString);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, FixedHandles.COMPONENTS_MAX})
    void theNarrowestAndTheWidestRecordKeepTheirOrder(int width) throws ReflectiveOperationException {
        String components =
                IntStream.range(0, width).mapToObj(each -> "long c" + each).collect(Collectors.joining(", "));
        Class<?> type = new Compiled("odd.R", "package odd; public record R(" + components + ") {}").type("odd.R");
        ForyCodec codec = codec(List.of(type));
        Object sent = type.getConstructors()[0].newInstance(
                IntStream.range(0, width).boxed().toArray());
        byte[] bytes = Wire.bytes(agreed(codec, codec), sent);
        assertEquals(FixedForms.MARK, bytes[0]);
        assertEquals(sent, Wire.value(codec, bytes));
    }

    @Test
    void largeValuesHaveTheFormUntilForyIsReadyOnBothSides() {
        ForyCodec writer = codec(List.of(Item.class, Size.class));
        ForyCodec reader = codec(List.of(Item.class, Size.class));
        ValueCodec agreed = agreed(writer, reader);
        List<Item> items = items(1_000);
        byte[] cold = Wire.bytes(agreed, items);
        assertEquals(FixedForms.LIST_MARK, cold[0]);
        assertEquals(items, Wire.value(reader, cold));
        assertFalse(writer.isReadyToWrite(Item.class));
        for (int sent = 0; sent < LargeValues.OBJECTS_BEFORE_GENERATING; sent += items.size()) {
            assertEquals(items.size(), ((List<?>) Wire.value(reader, Wire.bytes(agreed, items))).size());
        }
        Await.value(
                () -> {
                    byte[] bytes = Wire.bytes(agreed, items);
                    assertEquals(items, Wire.value(reader, bytes));
                    return bytes[0];
                },
                first -> first != FixedForms.LIST_MARK);
        Await.value(() -> reader.isReadyToWrite(Item.class), isReady -> isReady);
    }

    @Test
    void aPeerThatReadsOnlySmallValuesGetsLargeOnesThroughFory() {
        ForyCodec writer = codec(List.of(Item.class, Size.class));
        Set<Long> ofPeer = new HashSet<>(writer.fixedForms());
        assertTrue(ofPeer.remove(FixedForms.READS_LARGE));
        assertEquals(FixedForms.LIST_MARK, Wire.bytes(writer.agreedWith(ofPeer), items(64))[0]);
        assertArrayEquals(Wire.bytes(writer, items(65)), Wire.bytes(writer.agreedWith(ofPeer), items(65)));
    }

    private static List<Item> items(int count) {
        return IntStream.range(0, count)
                .mapToObj(each -> new Item(each, Size.SMALL))
                .toList();
    }
}
