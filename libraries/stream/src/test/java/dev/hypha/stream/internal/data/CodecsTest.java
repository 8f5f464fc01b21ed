package dev.hypha.stream.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.Count;
import dev.hypha.stream.StreamException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CodecsTest {
    sealed interface Payment {}

    record Card(UUID id, BigDecimal amount) implements Payment {}

    enum Cash implements Payment {
        COINS
    }

    record Order(
            String note,
            char grade,
            double weight,
            List<Payment> payments,
            Map<String, Set<Integer>> tags,
            Optional<ZonedDateTime> due,
            Count<Long, LocalDate> count,
            Instant at) {}

    record Tree(List<Tree> children) {}

    private static final Codec CODEC = Codecs.of(Order.class);
    private static final Order ORDER = new Order(
            null,
            'ß',
            -0.0,
            List.of(Cash.COINS, new Card(new UUID(1, 2), new BigDecimal("1.50"))),
            Map.of("😀", Set.of(-1)),
            Optional.of(ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]")),
            new Count<>(Long.MIN_VALUE, LocalDate.EPOCH, Long.MAX_VALUE),
            Instant.MAX);

    @Test
    void valuesComeBackEqual() {
        assertEquals(ORDER, CODEC.read(new ByteReader(CODEC.encode(ORDER))));
    }

    @Test
    void aTypeThatContainsItselfIsRefused() {
        assertThrows(StreamException.class, () -> Codecs.of(Tree.class));
    }

    @Test
    void badBytesGiveAValueOrARefusal() {
        byte[] whole = CODEC.encode(ORDER);
        for (int at = 0; at < whole.length; at++) {
            byte[] cut = Arrays.copyOf(whole, at);
            assertThrows(IllegalArgumentException.class, () -> CODEC.read(new ByteReader(cut)));
            for (int value = 0; value < 256; value += 5) {
                byte[] changed = whole.clone();
                changed[at] = (byte) value;
                try {
                    assertInstanceOf(Order.class, CODEC.read(new ByteReader(changed)));
                } catch (IllegalArgumentException | DateTimeException refused) {
                    // Any other exception, or a huge allocation, fails the test.
                }
            }
        }
    }
}
