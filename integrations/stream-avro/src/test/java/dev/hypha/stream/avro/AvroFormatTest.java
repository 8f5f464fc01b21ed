package dev.hypha.stream.avro;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.kafka.FakeRegistry;
import dev.hypha.stream.kafka.KafkaFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroFormatTest {
    private static final String USER = record("User", "{'name':'id','type':'long'},{'name':'name','type':'string'}");
    private static final String DEPOSIT = record("Deposit", "{'name':'cents','type':'long'}");
    private static final String WITHDRAWAL = record("Withdrawal", "{'name':'cents','type':'long'}");
    private static final Schema ORDER = schema(record("Order", """
            {'name':'id','type':{'type':'string','logicalType':'uuid'}},
            {'name':'placed_at','type':['null',{'type':'long','logicalType':'timestamp-micros'}]},
            {'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}},
            {'name':'due','type':{'type':'int','logicalType':'date'}},
            {'name':'opens','type':{'type':'int','logicalType':'time-millis'}},
            {'name':'local','type':{'type':'long','logicalType':'local-timestamp-millis'}},
            {'name':'day','type':{'type':'enum','name':'Day','symbols':['monday','friday']}},
            {'name':'coupon_code','type':['null','string']},
            {'name':'weights','type':{'type':'map','values':['float','double']}},
            {'name':'changes','type':{'type':'array','items':[%s,%s]}},
            {'name':'paid','type':'boolean'},
            {'name':'rate','type':'float'},
            {'name':'shop','type':'string','default':'web'}""".formatted(DEPOSIT, WITHDRAWAL)));

    record User(long id, String name) {}

    record One<V>(V value) {}

    sealed interface Change {}

    record Deposit(long cents) implements Change {}

    record Withdrawal(long cents) implements Change {}

    record Order(
            UUID id,
            Instant placedAt,
            BigDecimal price,
            LocalDate due,
            LocalTime opens,
            LocalDateTime local,
            DayOfWeek day,
            Optional<String> couponCode,
            Map<String, Double> weights,
            List<Change> changes,
            boolean paid,
            float rate) {}

    private static final Order EXAMPLE = new Order(
            new UUID(1, 2),
            Instant.ofEpochSecond(1, 2000),
            new BigDecimal("12.50"),
            LocalDate.ofEpochDay(3),
            LocalTime.of(0, 1),
            LocalDateTime.of(1970, 1, 1, 0, 0, 4),
            DayOfWeek.FRIDAY,
            Optional.empty(),
            Map.of("ü😀\"", 0.1),
            List.of(new Withdrawal(5), new Deposit(5)),
            true,
            Float.NaN);

    private static String record(String name, String fields) {
        return ("{'type':'record','name':'" + name + "','fields':[" + fields + "]}").replace('\'', '"');
    }

    private static Schema schema(String json) {
        return new Schema.Parser().parse(json.replace('\'', '"'));
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private static <V> KafkaFormat.Reader<V> reader(KafkaFormat format, Class<V> type) {
        return format.reader(DataType.of(type), EventFormat.DEFAULT);
    }

    private static <V> KafkaFormat.Writer<V> writer(KafkaFormat format, Class<V> type) {
        return format.writer(DataType.of(type), "t-value");
    }

    @Test
    void allKindsOfFieldsAreWrittenAsAvroReadsThemAndAreReadBack() throws IOException {
        byte[] bytes = writer(AvroFormat.of(ORDER), Order.class).write(EXAMPLE);
        assertEquals(
                """
                {"id": "00000000-0000-0001-0000-000000000002", "placed_at": 1000002, "price": "\\u0004â", "due": 3, \
                "opens": 60000, "local": 4000, "day": "friday", "coupon_code": null, "weights": {"ü😀\\"": 0.1}, \
                "changes": [{"cents": 5}, {"cents": 5}], "paid": true, "rate": "NaN", "shop": "web"}""",
                new GenericDatumReader<>(ORDER)
                        .read(null, DecoderFactory.get().binaryDecoder(bytes, null))
                        .toString());
        assertEquals(EXAMPLE, reader(AvroFormat.of(ORDER), Order.class).read(bytes));
    }

    @Test
    void keysAndBytesNeedNoRecord() throws IOException {
        assertArrayEquals(
                hex("0e"), writer(AvroFormat.of(schema("'long'")), Long.class).write(7L));
        assertEquals(
                "a", reader(AvroFormat.of(schema("'string'")), String.class).read(hex("0261")));
        KafkaFormat fixed = AvroFormat.of(schema("{'type':'fixed','name':'F','size':2}"));
        assertArrayEquals(
                hex("ff00"),
                reader(fixed, byte[].class).read(writer(fixed, byte[].class).write(hex("ff00"))));
        KafkaFormat bytes = AvroFormat.of(schema("'bytes'"));
        assertArrayEquals(
                hex("ff"),
                reader(bytes, byte[].class).read(writer(bytes, byte[].class).write(hex("ff"))));
    }

    @Test
    void eachRecordIsReadWithTheSchemaThatItNames() throws IOException {
        try (FakeRegistry registry = new FakeRegistry()) {
            registry.add("t-value", "AVRO", USER);
            registry.add(
                    "t-value", "AVRO", record("User", "{'name':'name','type':'string'},{'name':'id','type':'int'}"));
            registry.add("t-value", "AVRO", record("User", "{'name':'id','type':'long'}"));
            registry.add("t-value", "PROTOBUF", "");
            var users = reader(AvroFormat.in(registry.client()), User.class);
            registry.answerWith(503);
            assertThrows(IOException.class, () -> users.read(hex("00 00000001 0e 0261")));
            registry.answerWith(200);
            for (int pass = 0; pass < 2; pass++) {
                assertEquals(new User(7, "a"), users.read(hex("00 00000001 0e 0261")));
                assertEquals(new User(7, "a"), users.read(hex("00 00000002 0261 0e")));
            }
            assertEquals(3, registry.requests.size());
            assertBroken("the field 'name' is missing", users, "00 00000003 0e");
            assertBroken("is PROTOBUF", users, "00 00000004 00");
            assertBroken("names the schema 9", users, "00 00000009 0e");
            assertBroken("does not begin with a zero", users, "7b7d");
            Schema withDefault = schema(USER.replace("\"string\"", "\"string\",\"default\":\"nobody\""));
            assertEquals(
                    new User(7, "nobody"),
                    reader(AvroFormat.in(registry.client(), withDefault), User.class)
                            .read(hex("00 00000003 0e")));
        }
    }

    @Test
    void theSchemasOfOneTopicMayBeAlternativesAndReferToOthers() throws IOException {
        try (FakeRegistry registry = new FakeRegistry()) {
            int deposit = registry.add("a deposit", "AVRO", DEPOSIT);
            int withdrawal = registry.add("withdrawal", "AVRO", WITHDRAWAL);
            registry.add("t-value", "AVRO", "[\"Deposit\",\"Withdrawal\"]", deposit, withdrawal);
            KafkaFormat format = AvroFormat.in(registry.client());
            assertArrayEquals(
                    hex("00 00000003 02 0a"), writer(format, Change.class).write(new Withdrawal(5)));
            assertEquals(new Withdrawal(5), reader(format, Change.class).read(hex("00 00000003 02 0a")));
            assertEquals(new Deposit(5), reader(format, Change.class).read(hex("00 00000001 0a")));
        }
    }

    @Test
    void aSinkRegistersItsSchemaOnlyIfItIsNew() throws IOException {
        try (FakeRegistry registry = new FakeRegistry()) {
            User user = new User(7, "a");
            var latest = writer(AvroFormat.in(registry.client()), User.class);
            assertHas(assertThrows(IOException.class, () -> latest.write(user)), "register a schema");
            KafkaFormat own = AvroFormat.in(registry.client(), schema(USER));
            registry.answerWith(409);
            assertHas(
                    assertThrows(
                            StreamException.class, () -> writer(own, User.class).write(user)),
                    "correct the schema");
            registry.answerWith(200);
            for (var writer : List.of(writer(own, User.class), writer(own, User.class), latest)) {
                assertArrayEquals(hex("00 00000001 0e 0261"), writer.write(user));
            }
            assertEquals(
                    1,
                    registry.requests.stream()
                            .filter("POST /subjects/t-value/versions"::equals)
                            .count());
            var deposits = writer(AvroFormat.in(registry.client()), Deposit.class);
            assertHas(assertThrows(StreamException.class, () -> deposits.write(new Deposit(1))), "'cents'");
        }
    }

    private static void assertBroken(String expected, KafkaFormat.Reader<?> reader, String bytes) {
        assertHas(assertThrows(IllegalArgumentException.class, () -> reader.read(hex(bytes))), expected);
    }

    @Test
    void brokenBytesAreRefusedAndLeaveTheNextRecordWhole() throws IOException {
        var users = reader(AvroFormat.of(schema(USER)), User.class);
        Map.of(
                        "0e", "ends too early",
                        "0e feffffff07 61", "ends too early",
                        "0e 0261 00", "bytes are left",
                        "0e 02ff", "UTF-8")
                .forEach((bytes, reason) -> assertBroken(reason, users, bytes));
        var chains =
                reader(AvroFormat.of(schema(record("Link", "{'name':'next','type':['null','Link']}"))), User.class);
        assertBroken("nested too deeply", chains, "02".repeat(200_000));
        var orders = reader(AvroFormat.of(ORDER), Order.class);
        byte[] whole = writer(AvroFormat.of(ORDER), Order.class).write(EXAMPLE);
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(whole.length)] = (byte) random.nextInt();
            try {
                var _ = orders.read(damaged);
            } catch (IllegalArgumentException e) {
                assertEquals(EXAMPLE, orders.read(whole));
            }
        }
    }

    @Test
    void aClassThatASchemaNamesIsNotCreated() throws IOException {
        Schema named = schema("{'type':'string','java-class':'java.math.BigInteger'}");
        assertEquals("a", reader(AvroFormat.of(named), String.class).read(hex("0261")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'int'                                                            | 2147483648 | of 32 bits, was '2147483648'
            'long'                                                           | 1.5        | must be a whole number
            'float'                                                          | 1e300      | in the range of float
            ['null','string']                                                | 1          | must be a text
            ['boolean','string']                                             | 1          | one of [boolean, string]
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':1} | 1.25       | within the range and the digits
            """)
    void aValueThatDoesNotFitIsNamedAndNeverCut(String type, BigDecimal value, String expected) {
        KafkaFormat.Writer<One<BigDecimal>> writer = AvroFormat.of(
                        schema(record("One", "{'name':'value','type':" + type + "}")))
                .writer(DataType.of(One.class, DataType.of(BigDecimal.class)), "t-value");
        var refusal = assertThrows(IllegalArgumentException.class, () -> writer.write(new One<>(value)));
        assertHas(refusal, "the field 'value'");
        assertHas(refusal, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'name':'page','type':'string'}  | the results have the field 'user'
            {'name':'page'                   | is no Avro schema
            {'name':'page','type':'string'},{'name':'user','type':'long'},{'name':'at','type':'string'},{'name':'x','type':'int'} | requires the field 'x'
            """)
    void aJobFileWhoseSchemaDoesNotFitIsRefused(String fields, String expected, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("view.avsc"), record("View", fields));
        StreamSpec spec = StreamSpec.parse("""
                name: a
                program: copy
                sources: {in: {type: kafka, servers: 'localhost:1', topic: a}}
                sinks: {out: {type: kafka, servers: 'localhost:1', topic: b, value-format: {type: avro, schema-file: '%s'}}}
                """.formatted(file));
        assertHas(assertThrows(StreamException.class, spec::dryRun), expected);
    }

    record Times(Optional<LocalDate> bornOn, LocalDateTime changed, List<LocalTime> opens) {}

    record Numbers(int bornOn, Instant changed, List<Long> opens) {}

    @Test
    void timesOfDebeziumAreTimesOrNumbersAsTheEventHasThem() throws IOException {
        KafkaFormat format = AvroFormat.of(schema(record("Row", """
                {'name':'born_on','type':['null',{'type':'int','connect.name':'io.debezium.time.Date'}]},
                {'name':'changed','type':{'type':'long','connect.name':'io.debezium.time.MicroTimestamp'}},
                {'name':'opens','type':{'type':'array','items':{'type':'long','connect.name':'io.debezium.time.MicroTime'}}}""")));
        byte[] bytes = hex("0206 04 020a00");

        assertEquals(
                new Numbers(3, Instant.ofEpochSecond(0, 2000), List.of(5L)),
                reader(format, Numbers.class).read(bytes));
        assertEquals(
                new Times(
                        Optional.of(LocalDate.of(1970, 1, 4)),
                        LocalDateTime.of(1970, 1, 1, 0, 0, 0, 2000),
                        List.of(LocalTime.ofNanoOfDay(5000))),
                reader(format, Times.class).read(bytes));
    }

    @Test
    void aHeaderNamesTheSchemaByIdOrGuid() throws IOException {
        try (FakeRegistry registry = new FakeRegistry()) {
            registry.add("t-value", "AVRO", USER);
            KafkaFormat.Reader<User> reader = reader(AvroFormat.in(registry.client()), User.class);
            byte[] guid = hex("01 0000000000000000 0000000000000001");

            assertEquals(new User(7, "a"), reader.readWithId(hex("0e0261"), guid));
            assertEquals(new User(0, "abc"), reader.readWithId(hex("0006616263"), hex("0000000001")));
            assertEquals(new User(7, "a"), reader.readWithId(hex("0000000001 0e0261"), guid));
            assertHas(
                    assertThrows(IllegalArgumentException.class, () -> reader.readWithId(hex("0e0261"), hex("01"))),
                    "neither an id nor a GUID");
        }
    }

    record Stamps(long at, Optional<Integer> day, Instant seen) {}

    @Test
    void aNumberInTheEventGetsTheNumberOfALogicalType() throws IOException {
        KafkaFormat format = AvroFormat.of(new Schema.Parser().parse("""
                {'type':'record','name':'Row','fields':[
                {'name':'at','type':{'type':'long','logicalType':'timestamp-micros'}},
                {'name':'day','type':['null',{'type':'int','logicalType':'date'}]},
                {'name':'seen','type':{'type':'long','logicalType':'timestamp-millis'}}]}""".replace('\'', '"')));

        assertEquals(
                new Stamps(2, Optional.of(3), Instant.ofEpochMilli(5)),
                reader(format, Stamps.class).read(hex("04 0206 0a")));
    }
}
