package dev.hypha.stream.connect;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.text.Options;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventJsonTest {
    record Order(
            long id,
            Optional<Byte> size,
            Optional<Instant> at,
            Optional<List<View>> views,
            Optional<Float> rate,
            Optional<DayOfWeek> day,
            Optional<BigDecimal> sum) {
        Order {
            if (id < 0) {
                throw new IllegalArgumentException("negative id");
            }
        }
    }

    private final EventJson<Order> json = new EventJson<>(DataType.of(Order.class));

    private Order read(String text) {
        byte[] bytes = ("x" + text.replace('\'', '"') + "x").getBytes(UTF_8);
        return json.read(bytes, 1, bytes.length - 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{}|the field 'id' is missing",
                "{'id':null}|the field 'id' is null",
                "{'id':1.5}|the field 'id' must be a whole number",
                "{'id':''}|the field 'id' must be a whole number",
                "{'id':[1]}|the field 'id' must be a whole number",
                "{'id':9223372036854775808}|the field 'id' must be a whole number of 64 bits",
                "{'id':1,'size':200}|the field 'size' must be a whole number from -128 to 127, was '200'",
                "{'id':1,'rate':1e60}|the field 'rate' must be a number that fits a float",
                "{'id':1,'sum':1e999999999}|the field 'sum' must be a number",
                "{'id':1,'day':2}|the field 'day' must be one of [MONDAY,",
                "{'id':1,'at':'2026-02-30T00:00:00Z'}|the field 'at' must be a time",
                "{'id':1,'at':'2026-02-03T00:00:00'}|the field 'at' must be a time",
                "{'id':1,'at':1772366400.5}|the field 'at' must be a time",
                "{'id':1,'at':1772366400000000000}|the field 'at' must be a time",
                "{'id':1,'at':'1772366400000000'}|the field 'at' must be a time",
                "{'ID':'x'}|the field 'ID' must be a whole number",
                "{'id':1,'views':[null]}|the field 'views[0]' is null",
                "{'id':1,'views':[{'user':1,'at':1}]}|the field 'views[0].page' is missing",
                "{'id':1,'views':[{'page':null,'user':1,'at':1}]}|the field 'views[0].page' is null",
                "{'id':-1}|it is refused by Order: negative id",
                "{'id':1}{'id':2}|it is not valid JSON",
                "{'id':|it is not valid JSON",
                "{'id':1,}|it is not valid JSON near byte 9",
                "[|it is not valid JSON near byte 2: '['; each line needs one whole object",
                "[]|it must be an object",
                "``|it is empty",
                "null|it is null"
            })
    void aRefusalNamesTheField(String text, String reason) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage());
        assertTrue(message.startsWith(reason), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1772366400500",
                "'1772366400500'",
                "'2026-03-01T12:00:00.5Z'",
                "'2026-03-01T12:00:00.500000000Z'",
                "'2026-03-01T13:00:00.5+01:00'",
                "'2026-03-01T17:30:00.5+0530'",
                "'2026-03-01 13:00:00.5+01'",
                "'2026-03-01 12:00:00.5 UTC'"
            })
    void timesAreTextOrMilliseconds(String time) {
        assertEquals(
                Optional.of(Instant.parse("2026-03-01T12:00:00.500Z")),
                read("{'id':1,'at':" + time + "}").at());
    }

    @Test
    void whatIsWrittenIsReadAgain() {
        Order order = read("\uFEFF{'id':7.0,'unknown':[{}],'size':null,'rate':'NaN','sum':0.10,"
                + "'views':[{'page':'\\n','user':1,'at':0}]}");
        assertEquals(Optional.of(new BigDecimal("0.10")), order.sum());
        assertEquals(order, read(new String(json.write(order), UTF_8)));
    }

    record Coupon(long orderId, Optional<String> couponCode, Optional<DayOfWeek> type) {
        public String getSecret() {
            return "sesame";
        }
    }

    private static <T> T read(Class<T> type, EventFormat format, String text) {
        byte[] bytes = text.replace('\'', '"').getBytes(UTF_8);
        return new EventJson<>(DataType.of(type), format).read(bytes, 0, bytes.length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'order_id':1,'coupon_code':'A'}",
                "{'Order ID':1,'COUPON-CODE':'A','@type':'order','score':NaN}",
                "{'order_id':{},'orderId':1,'couponCode':'A','coupon_code':'B'}",
                "{'couponCode':'B','orderId':1,'couponCode':'A'}"
            })
    void namesMatchAsInCsvAndTheExactOrLastOneCounts(String text) {
        assertEquals(new Coupon(1, Optional.of("A"), Optional.empty()), read(Coupon.class, EventFormat.DEFAULT, text));
    }

    @Test
    void aRecordIsWrittenWithItsFieldsAlone() {
        Coupon coupon = read(Coupon.class, EventFormat.DEFAULT, "{'orderId':1,'type':'monday'}");
        assertEquals(
                "{\"orderId\":1,\"couponCode\":null,\"type\":\"MONDAY\"}",
                new String(new EventJson<>(DataType.of(Coupon.class)).write(coupon), UTF_8));
    }

    @Test
    void modifiedUtf8IsReadAlsoInFieldsThatAreSkipped() {
        String halfAnEmoji = "\u00ED\u00A0\u00BD";
        byte[] bytes = ("{\"orderId\":1,\"couponCode\":\"a\u00C0\u0080b\",\"unused\":\"" + halfAnEmoji + "\"}")
                .getBytes(ISO_8859_1);

        assertEquals(
                new Coupon(1, Optional.of("a\0b"), Optional.empty()),
                new EventJson<>(DataType.of(Coupon.class)).read(bytes, 0, bytes.length));
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picture(byte[] data) {}

    @Test
    void bytesMayExceedJacksonsLimitForStrings() {
        EventJson<Picture> pictures = new EventJson<>(DataType.of(Picture.class));
        byte[] bytes = pictures.write(new Picture(new byte[16_000_000]));

        assertEquals(16_000_000, pictures.read(bytes, 0, bytes.length).data().length);
    }

    record Entry(
            @JsonProperty("@timestamp") Instant at,
            @JsonAlias("lvl") String level) {}

    @Test
    void annotationsOfJacksonNameFields() {
        assertEquals(
                new Entry(Instant.EPOCH, "a"), read(Entry.class, EventFormat.DEFAULT, "{'@timestamp':0,'lvl':'a'}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "time-unit|seconds|1772366400.5",
                "time-unit|us|1772366400500000",
                "time-unit|Nanoseconds|'1772366400500000000'",
                "time-zone|Europe/Berlin|'2026-03-01 13:00:00.5'",
                "time-zone|Europe/Berlin|'2026-03-01T12:00:00.5Z'",
                "time-pattern|dd/MMM/yyyy:HH:mm:ss.S Z|'01/Mar/2026:07:00:00.5 -0500'"
            })
    void optionsSayHowTimesAndNamesAreWritten(String option, String value, String time) {
        EventFormat format = EventFormat.of(
                new Options("", Map.of(option, value, "fields", Map.of("at", "@timestamp")), Assertions::fail));
        assertEquals(
                new View("/", 1, Instant.parse("2026-03-01T12:00:00.5Z")),
                read(View.class, format, "{'page':'/','user':1,'at':'no','@timestamp':" + time + "}"));
    }

    @Test
    void wrongOptionsAreNamed() {
        List<String> problems = new ArrayList<>();
        EventFormat format = EventFormat.of(new Options(
                "", Map.of("time-unit", "days", "time-zone", "Berlin", "fields", Map.of("when", "t")), problems::add));
        assertHas(problems, "time-unit must be seconds");
        assertHas(problems, "time-zone must be a zone");
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> read(View.class, format, "{}")),
                "View has no field 'when', only [page, user, at]");
        assertHas(assertThrows(IllegalArgumentException.class, () -> format.timePattern("dd.bb")), "was 'dd.bb'");
    }

    @Test
    void deepNestingIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> read("{'id':1,'x':" + "[".repeat(100_000)));
    }
}
