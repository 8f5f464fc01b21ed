package dev.hypha.stream.spi;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.values.Scalar;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// JSON as other services write it.
class ForeignJsonTest {
    record Times(YearMonth month, LocalDate day, LocalTime time, LocalDateTime local) {}

    enum State {
        OPEN,
        @JsonEnumDefaultValue
        OTHER
    }

    record Ticket(State state) {}

    private static <T> T read(Class<T> type, String json) {
        byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
        return new EventJson<>(DataType.of(type)).read(bytes, 0, bytes.length);
    }

    @Test
    void timesAreReadAsJacksonWritesThemByDefault() throws IOException {
        JsonMapper jackson =
                JsonMapper.builder().addModule(new JavaTimeModule()).build();
        for (String text : List.of("2026-03-01T12:30", "2026-03-01T00:00:07", "1999-12-31T23:59:59.000000123")) {
            LocalDateTime at = LocalDateTime.parse(text);
            Times times = new Times(YearMonth.from(at), at.toLocalDate(), at.toLocalTime(), at);

            assertEquals(times, read(Times.class, jackson.writeValueAsString(times)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[2026,3]", "[2026,2,30]", "[2026,3,1,0]", "[2026,3,1.5]", "[2026,'3',1]"})
    void otherArraysAreNoDates(String day) {
        String json = "{'month':[2026,3],'day':" + day + ",'time':[1,2],'local':[2026,3,1,1,2]}";

        assertHas(assertThrows(IllegalArgumentException.class, () -> read(Times.class, json)), "'day' must be a date");
    }

    @Test
    void anUnknownConstantIsTheDefaultOfItsEnum() {
        assertEquals(State.OPEN, read(Ticket.class, "{'state':'open'}").state());
        assertEquals(State.OTHER, read(Ticket.class, "{'state':'PARKED'}").state());
        assertEquals(
                State.OTHER, Scalar.of(State.class, Scalar.ALL).orElseThrow().parse("PARKED"));
    }
}
