package dev.hypha.coordination.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.coordination.CoordinationException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// A value comes back equal, or it is refused. What came back equal from the earliest form keeps that form.
class RoundTripTest {
    sealed interface Payment {}

    sealed interface Plastic extends Payment {}

    record Card(String number) implements Plastic {}

    record Cash() implements Payment {}

    record Split(List<Payment> parts, Optional<Payment> tip) implements Payment {}

    enum Free implements Payment {
        GIFT,
        SAMPLE
    }

    record Price(long amount) {
        public long getAmount() {
            return amount / 100;
        }
    }

    record Flag(boolean on) {
        public boolean isOn() {
            return !on;
        }
    }

    record Derived(int count) {
        public boolean isEmpty() {
            return count == 0;
        }
    }

    record Seats(BitSet taken) {}

    record Box<T>(T content) {}

    record Loose(Object anything, Number number) {}

    @SuppressWarnings("ArrayRecordComponent") // as in the records of users
    record Bytes(byte[] content, @JsonIgnore String cache, Set<Bean> beans) {}

    public static final class Bean {
        public long count;
    }

    private record Typed(JavaType type, Object value) {}

    private static Typed typed(Class<?> type, Object value) {
        return new Typed(Json.typeOf(type), value);
    }

    private static Payment payment(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 4)) {
            case 0 -> new Card("" + random.nextInt());
            case 1 -> new Cash();
            case 2 -> Free.values()[random.nextInt(2)];
            default ->
                new Split(
                        List.of(payment(random, depth - 1), payment(random, 0)),
                        Optional.of(payment(random, 0)).filter(_ -> random.nextBoolean()));
        };
    }

    private static Typed leaf(Random random) {
        long number = random.nextLong() >> random.nextInt(64);
        List<Typed> all = List.of(
                typed(Long.class, number),
                typed(Integer.class, (int) number),
                typed(
                        Double.class,
                        List.of(Double.longBitsToDouble(random.nextLong()), -0.0, Double.NaN)
                                .get(random.nextInt(3))),
                typed(Float.class, random.nextFloat()),
                typed(BigDecimal.class, BigDecimal.valueOf(number, random.nextInt(-3, 4))),
                typed(String.class, "" + (char) random.nextInt() + number),
                typed(Instant.class, Instant.ofEpochSecond(number >> 32, random.nextInt(1_000_000_000))),
                typed(Duration.class, Duration.ofNanos(number)),
                typed(ZoneId.class, ZoneId.of("Europe/Rome")),
                typed(UUID.class, new UUID(number, 1)),
                typed(Payment.class, payment(random, 2)),
                typed(Price.class, new Price(number)),
                typed(Flag.class, new Flag(random.nextBoolean())),
                typed(Derived.class, new Derived((int) number)),
                typed(Seats.class, new Seats(BitSet.valueOf(new long[] {number, 5}))));
        return all.get(random.nextInt(all.size()));
    }

    private static Typed value(Random random, int depth) {
        if (depth == 0) {
            return leaf(random);
        }
        Typed inner = value(random, depth - 1);
        TypeFactory types = TypeFactory.defaultInstance();
        return switch (random.nextInt(5)) {
            case 0 ->
                new Typed(
                        types.constructCollectionType(List.class, inner.type()), List.of(inner.value(), inner.value()));
            case 1 -> new Typed(types.constructCollectionType(Set.class, inner.type()), Set.of(inner.value()));
            case 2 ->
                new Typed(
                        types.constructMapType(Map.class, Json.typeOf(Long.class), inner.type()),
                        Map.of(7L, inner.value()));
            case 3 -> new Typed(types.constructParametricType(Box.class, inner.type()), new Box<>(inner.value()));
            default -> inner;
        };
    }

    private static Object roundTrip(Object value, JavaType type) {
        return Json.read(Json.write(value, type, "key"), type, "key");
    }

    @Test
    void valueWithItsFullTypeComesBackEqual() {
        Random random = new Random(31);
        for (int i = 0; i < 200; i++) {
            Typed each = value(random, random.nextInt(3));
            assertEquals(each.value(), roundTrip(each.value(), each.type()), each::toString);
        }
    }

    @Test
    void valueWithAVagueTypeComesBackEqualOrIsRefused() throws Exception {
        Random random = new Random(31);
        Set<Boolean> outcomes = new HashSet<>();
        for (int i = 0; i < 400; i++) {
            Typed exact = value(random, random.nextInt(3));
            Typed each = List.of(
                            typed(exact.type().getRawClass(), exact.value()),
                            typed(Object.class, exact.value()),
                            typed(Loose.class, new Loose(exact.value(), 1)))
                    .get(i % 3);
            Optional<String> earliest = earliestForm(each);
            try {
                String json = Json.write(each.value(), each.type(), "key");
                assertEquals(each.value(), Json.read(json, each.type(), "key"));
                assertEquals(earliest.orElse(json), json);
                outcomes.add(true);
            } catch (CoordinationException refused) {
                assertEquals(Optional.empty(), earliest, refused.getMessage());
                assertEquals(CoordinationException.Kind.BAD_VALUE, refused.kind());
                outcomes.add(false);
            }
        }
        assertEquals(Set.of(true, false), outcomes);
    }

    /// What the earliest release stored, if it read that as an equal value.
    private static Optional<String> earliestForm(Typed each) {
        try {
            String json = new String(Json.PLAIN.writeValueAsBytes(each.value()), UTF_8);
            return each.value().equals(Json.PLAIN.readValue(json, each.type())) ? Optional.of(json) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    @Test
    void exactFormsAreUnchanged() {
        Map.of(
                        "{\"@type\":\"Split\",\"parts\":[{\"@type\":\"Cash\"},[\"Free\",\"GIFT\"]],\"tip\":null}",
                                typed(Payment.class, new Split(List.of(new Cash(), Free.GIFT), Optional.empty())),
                        "{\"amount\":1250}", typed(Price.class, new Price(1250)),
                        "{\"taken\":[5]}", typed(Seats.class, new Seats(BitSet.valueOf(new long[] {5}))))
                .forEach((json, each) -> {
                    assertEquals(json, Json.write(each.value(), each.type(), "key"));
                    assertEquals(json, Json.writeEvent(each.value(), each.type(), "topic"));
                    assertEquals(each.value(), Json.read(json, each.type(), "key"));
                });
    }

    @Test
    void whatNoFormatCouldMakeEqualIsNotRefused() {
        Bytes read =
                (Bytes) roundTrip(new Bytes(new byte[] {1}, "cached", Set.of(new Bean())), Json.typeOf(Bytes.class));
        assertArrayEquals(new byte[] {1}, read.content());
        assertEquals(
                "5", roundTrip(LongNode.valueOf(5), Json.typeOf(JsonNode.class)).toString());
        assertEquals(5L, roundTrip(5L, Json.typeOf(long.class)));
    }

    @Test
    void refusalNamesThePartAndTheRemedy() {
        String message = assertThrows(
                        CoordinationException.class, () -> roundTrip(new Box<>(List.of(1L)), Json.typeOf(Box.class)))
                .getMessage();
        assertTrue(
                message.contains("an element of content would be read as java.lang.Integer in place of java.lang.Long")
                        && message.contains("ValueType"),
                message);
    }

    @Test
    void dataCannotNameAClassThatIsNotPermitted() {
        assertThrows(
                CoordinationException.class,
                () -> Json.read("{\"@type\":\"java.util.HashMap\"}", Payment.class, "key"));
    }

    record Document(Map<String, Object> settings) {}

    @Test
    void numbersInADocumentKeepTheirValuesAndOtherChangesAreRefused() {
        var type = Json.typeOf(Document.class);
        Document numbers = new Document(Map.of("all", List.of(5L, 1.5, new BigDecimal("2"))));

        assertEquals(
                new Document(Map.of("all", List.of(5, new BigDecimal("1.5"), 2))),
                Json.read(Json.write(numbers, type, "k"), Document.class, "k"));
        assertThrows(
                CoordinationException.class, () -> Json.write(new Document(Map.of("at", Instant.EPOCH)), type, "k"));
    }
}
