package dev.hypha.stream.connect;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.CsvEncoder;
import dev.hypha.stream.spi.EventJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SealedEventsTest {
    sealed interface Move {}

    record Deposit(BigDecimal amount) implements Move {}

    record Withdrawal(BigDecimal amount) implements Move {}

    record Audit() implements Move {}

    enum Account implements Move {
        OPENED,
        CLOSED
    }

    enum Card implements Move {
        CLOSED
    }

    record Day(Move first, Optional<Move> last, List<Move> all) {}

    private static final List<Move> ALL = List.of(
            new Deposit(new BigDecimal("5.10")),
            new Withdrawal(new BigDecimal("5.10")),
            new Audit(),
            Account.OPENED,
            Account.CLOSED,
            Card.CLOSED);

    private static <T> String written(Class<T> type, T value) {
        return new String(new EventJson<>(DataType.of(type)).write(value), UTF_8).replace('"', '\'');
    }

    private static <T> T read(Class<T> type, String text) {
        byte[] bytes = text.replace('\'', '"').getBytes(UTF_8);
        return new EventJson<>(DataType.of(type)).read(bytes, 0, bytes.length);
    }

    @Test
    void eachAlternativeIsWrittenWithItsName() {
        assertEquals(
                List.of(
                        "{'@type':'Deposit','amount':5.10}",
                        "{'@type':'Withdrawal','amount':5.10}",
                        "{'@type':'Audit'}",
                        "'OPENED'",
                        "['Account','CLOSED']",
                        "['Card','CLOSED']"),
                ALL.stream().map(each -> written(Move.class, each)).toList());
        assertEquals("{'amount':1}", written(Deposit.class, new Deposit(BigDecimal.ONE)));
    }

    @Test
    void eachIsReadBackAloneAndWithinOthers() {
        for (Move each : ALL) {
            Day day = new Day(each, Optional.of(each), ALL);
            assertEquals(each, read(Move.class, written(Move.class, each)));
            assertEquals(day, read(Day.class, written(Day.class, day)));
        }
        assertEquals(ALL.getFirst(), read(Move.class, "{'amount':5.10,'@type':'Deposit'}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'amount':1}", "{'@type':'java.io.File'}", "'CLOSED'"})
    void aValueWithoutAKnownNameIsRefused(String text) {
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> read(Move.class, text)),
                "must have the field '@type' with one of [Deposit, Withdrawal, Audit, Account, Card]");
    }

    @Test
    void aKeyInCsvHasItsName() throws IOException {
        DataType<Count<Move, String>> type =
                DataType.of(Count.class, DataType.of(Move.class), DataType.of(String.class));
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        CsvEncoder.of(type, false).write(List.of(new Count<>(new Audit(), "+49", 1)), lines);
        assertEquals(
                "\"{\"\"@type\"\":\"\"Audit\"\"}\",+49,1", lines.toString(UTF_8).strip());
    }
}
