package dev.hypha.stream.protobuf;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.SourceContext;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.WrappersProto;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.kafka.FakeRegistry;
import dev.hypha.stream.kafka.KafkaFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtobufFormatTest {
    private static final FileDescriptor FILE = file("""
            name: "shop.proto" package: "shop" syntax: "proto3"
            dependency: ["google/protobuf/timestamp.proto", "google/protobuf/duration.proto", "google/protobuf/wrappers.proto"]
            enum_type { name: "Day" value { name: "MONDAY" number: 0 } value { name: "FRIDAY" number: 1 } }
            message_type { name: "User"
              field { name: "id" number: 1 type: TYPE_INT32 }
              field { name: "name" number: 2 type: TYPE_STRING } }
            message_type { name: "Order"
              field { name: "id" number: 1 type: TYPE_UINT64 }
              field { name: "placed_at" number: 2 type_name: ".google.protobuf.Timestamp" }
              field { name: "delay" number: 3 type_name: ".google.protobuf.Duration" }
              field { name: "count" number: 4 type_name: ".google.protobuf.UInt32Value" }
              field { name: "price" number: 5 type: TYPE_STRING }
              field { name: "day" number: 6 type_name: ".shop.Day" }
              field { name: "users" number: 7 label: LABEL_REPEATED type_name: ".shop.User" }
              field { name: "weights" number: 8 label: LABEL_REPEATED type_name: ".shop.Order.WeightsEntry" }
              field { name: "card" number: 9 type: TYPE_STRING oneof_index: 0 }
              field { name: "cash" number: 10 type: TYPE_BOOL oneof_index: 0 }
              oneof_decl { name: "payment" }
              nested_type { name: "WeightsEntry" options { map_entry: true }
                field { name: "key" number: 1 type: TYPE_SINT32 }
                field { name: "value" number: 2 type: TYPE_DOUBLE } } }
            message_type { name: "View"
              field { name: "page" number: 1 type: TYPE_STRING }
              field { name: "user" number: 2 type: TYPE_INT64 }
              field { name: "at" number: 3 type_name: ".google.protobuf.Timestamp" } }
            """);
    private static final Descriptor USER = FILE.findMessageTypeByName("User");
    private static final Descriptor ORDER = FILE.findMessageTypeByName("Order");

    record User(long id, String name) {}

    record Source(String fileName) {}

    record Order(
            BigInteger id,
            Instant placedAt,
            Duration delay,
            Optional<Long> count,
            BigDecimal price,
            DayOfWeek day,
            List<User> users,
            Map<Integer, Double> weights,
            Optional<String> card,
            Optional<Boolean> cash) {}

    private static Order order(Optional<String> card) {
        return new Order(
                new BigInteger("18446744073709551615"),
                Instant.ofEpochSecond(-1, 2),
                Duration.ofMillis(-1500),
                Optional.of(4_000_000_000L),
                new BigDecimal("12.50"),
                DayOfWeek.FRIDAY,
                List.of(new User(0, ""), new User(-7, "ü😀")),
                Map.of(-3, 0.1),
                card,
                Optional.of(false));
    }

    private static FileDescriptor file(String text) {
        try {
            return FileDescriptor.buildFrom(TextFormat.parse(text, FileDescriptorProto.class), new FileDescriptor[] {
                TimestampProto.getDescriptor(),
                DurationProto.getDescriptor(),
                WrappersProto.getDescriptor(),
                StructProto.getDescriptor()
            });
        } catch (IOException | DescriptorValidationException e) {
            throw new AssertionError(e);
        }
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

    private static void assertBroken(String expected, KafkaFormat.Reader<?> reader, String bytes) {
        assertHas(assertThrows(IllegalArgumentException.class, () -> reader.read(hex(bytes))), expected);
    }

    @Test
    void allKindsOfFieldsAreWrittenAsProtobufReadsThemAndAreReadBack() throws IOException {
        DynamicMessage.Builder expected = DynamicMessage.newBuilder(ORDER);
        TextFormat.merge("""
                id: 18446744073709551615 placed_at { seconds: -1 nanos: 2 } delay { seconds: -1 nanos: -500000000 }
                count { value: 4000000000 } price: "12.50" day: FRIDAY users {} users { id: -7 name: "ü😀" }
                weights { key: -3 value: 0.1 } cash: false
                """, expected);
        Order order = order(Optional.empty());
        byte[] bytes = writer(ProtobufFormat.of(ORDER), Order.class).write(order);
        assertEquals(expected.build(), DynamicMessage.parseFrom(ORDER, bytes));
        assertEquals(order, reader(ProtobufFormat.of(ORDER), Order.class).read(bytes));
    }

    @Test
    void theMessagesOfAGeneratedClassAreRead() throws IOException {
        var sources = reader(ProtobufFormat.of(SourceContext.getDescriptor()), Source.class);
        assertEquals(
                new Source("a"),
                sources.read(SourceContext.newBuilder().setFileName("a").build().toByteArray()));
        assertEquals(new Source(""), sources.read(new byte[0]));
    }

    @Test
    void aResultThatDoesNotFitIsRefused() {
        var users = writer(ProtobufFormat.of(USER), User.class);
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> users.write(new User(1L << 31, ""))),
                "the field 'id' must be a whole number of 32 bits");
        var orders = writer(ProtobufFormat.of(ORDER), Order.class);
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> orders.write(order(Optional.of("visa")))),
                "'cash' must be empty beside 'card'");
    }

    @Test
    void brokenBytesAreRefused() throws IOException {
        var users = reader(ProtobufFormat.of(USER), User.class);
        assertEquals(new User(7, ""), users.read(hex("0807 1801")), "a later schema has a third field");
        for (String bytes : List.of("12 05 61", "12 01 ff", "00", "0c", "0807 0c", "00 00000001")) {
            assertBroken("is not Protobuf of the type shop.User", users, bytes);
        }
        assertBroken("the field 'id' is written as another type", users, "0a 01 61");
        var orders = reader(ProtobufFormat.of(ORDER), Order.class);
        assertBroken("out of range", orders, "12 0a 08ffffffffffffffff7f");
        byte[] whole = writer(ProtobufFormat.of(ORDER), Order.class).write(order(Optional.empty()));
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(whole.length)] = (byte) random.nextInt();
            try {
                var _ = orders.read(damaged);
            } catch (IllegalArgumentException e) {
                assertHas(e.getMessage(), " ");
            }
        }
    }

    @Test
    void withoutARegistryAnIdIsSkippedIfThePositionIsTheSame() throws IOException {
        var users = reader(ProtobufFormat.of(USER), User.class);
        assertEquals(new User(7, ""), users.read(hex("00 00000009 00 0807")));
        assertEquals(new User(7, ""), users.read(hex("00 00000009 0200 0807")));
        assertBroken("the type [1] of the schema 9", users, "00 00000009 0202 0807");
    }

    @Test
    void theRegistryKnowsWhereTheTypeIsInEachSchema() throws IOException {
        FileDescriptorProto own = FILE.toProto();
        try (FakeRegistry registry = new FakeRegistry()) {
            KafkaFormat format = ProtobufFormat.in(registry.client(), USER);
            User user = new User(7, "");
            assertHas(
                    assertThrows(
                            IOException.class, () -> writer(format, User.class).write(user)),
                    "register a schema");
            registry.add("t-value", "PROTOBUF", "syntax = \"proto3\"; message User {}");
            assertArrayEquals(
                    hex("00 00000001 00 0807"), writer(format, User.class).write(user));
            add(
                    registry,
                    own.toBuilder()
                            .clearMessageType()
                            .addAllMessageType(own.getMessageTypeList().reversed()));
            assertArrayEquals(
                    hex("00 00000002 0204 0807"), writer(format, User.class).write(user));
            add(registry, own.toBuilder().setPackage("other"));
            assertHas(
                    assertThrows(
                            StreamException.class,
                            () -> writer(format, User.class).write(user)),
                    "has no type shop.User");
            var users = reader(format, User.class);
            assertEquals(user, users.read(hex("00 00000001 00 0807")));
            assertEquals(user, users.read(hex("00 00000002 0204 0807")));
            assertHas(registry.requests, "GET /schemas/ids/2?format=serialized");
            assertBroken("and not shop.User", users, "00 00000002 00 0807");
            assertBroken("and not shop.User", users, "00 00000003 00 0807");
        }
    }

    private static void add(FakeRegistry registry, FileDescriptorProto.Builder file) {
        registry.add(
                "t-value",
                "PROTOBUF",
                Base64.getEncoder().encodeToString(file.build().toByteArray()));
    }

    @Test
    void aJobFileNamesAMessageInASetOfDescriptors(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("shop.desc");
        assertRefused("provide it on every node", file, "shop.View");
        assertRefused("is no set of descriptors", Files.writeString(file, "syntax = \"proto3\";"), "shop.View");
        FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder().addFile(FILE.toProto());
        assertRefused("--include_imports", Files.write(file, set.build().toByteArray()), "shop.View");
        FILE.getDependencies().forEach(each -> set.addFile(0, each.toProto()));
        Files.write(file, set.build().toByteArray());
        assertRefused("one of [shop.User, shop.Order, shop.View]", file, "View");
        assertRefused("the results have the field 'page'", file, "shop.User");
        job(file, "shop.View").dryRun();
    }

    private static void assertRefused(String expected, Path file, String message) {
        assertHas(assertThrows(StreamException.class, job(file, message)::dryRun), expected);
    }

    private static StreamSpec job(Path file, String message) {
        return StreamSpec.parse(
                """
                name: a
                program: copy
                sources: {in: {type: kafka, servers: 'localhost:1', topic: a, value-format: %1$s}}
                sinks: {out: {type: kafka, servers: 'localhost:1', topic: b, value-format: %1$s}}
                """.formatted("{type: protobuf, descriptor-file: '" + file + "', message: " + message + "}"));
    }

    record Labelled(Map<String, String> labels) {}

    record Size(long count, List<Double> weights, Optional<String> unit) {}

    record Sized(Size labels) {}

    record Text(String stringValue) {}

    record Fields(Map<String, Text> fields) {}

    record Mirrored(Fields labels) {}

    @Test
    void aStructIsAMapOrARecordOfItsValuesOrItsOwnFields() throws IOException {
        KafkaFormat format = ProtobufFormat.of(file("""
                name: "item.proto" syntax: "proto3" dependency: "google/protobuf/struct.proto"
                message_type { name: "Item" field { name: "labels" number: 1 type_name: ".google.protobuf.Struct" } }
                """).findMessageTypeByName("Item"));
        byte[] bytes = hex("0a0a 0a08 0a0161 1203 1a0162");
        Mirrored mirrored = new Mirrored(new Fields(Map.of("a", new Text("b"))));
        Sized sized = new Sized(new Size(3, List.of(0.5), Optional.empty()));

        assertEquals(mirrored, reader(format, Mirrored.class).read(bytes));
        assertArrayEquals(bytes, writer(format, Mirrored.class).write(mirrored));
        assertEquals(
                new Labelled(Map.of("a", "b")), reader(format, Labelled.class).read(bytes));
        assertArrayEquals(bytes, writer(format, Labelled.class).write(new Labelled(Map.of("a", "b"))));
        assertEquals(
                sized,
                reader(format, Sized.class).read(writer(format, Sized.class).write(sized)));
    }
}
