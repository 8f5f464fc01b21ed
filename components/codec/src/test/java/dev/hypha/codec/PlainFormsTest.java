package dev.hypha.codec;

import static dev.hypha.codec.ApplicationValues.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.google.protobuf.Value;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `equals` does not show of these values, their limits, and their bytes.
class PlainFormsTest {
    private static final CatalogueSet TYPES = CatalogueSet.of(Sample.catalogueOf(ApplicationValues.TYPES));
    private static final ValueCodec CODEC = new ForyCodec(TYPES);
    private static final ValueCodec SMALL =
            new ForyCodec(TYPES, CodecLimits.DEFAULTS.withDepth(8).withBytes(1_000));

    private static void assertRefused(String part, ValueCodec codec, Object value) {
        String message = assertThrows(WireException.class, () -> Wire.bytes(codec, value))
                .getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void ordersNamesAndDefaultsArrive() throws UnknownHostException {
        ByteBuffer buffer = ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(4, 7)
                .position(4);
        Properties defaults = new Properties();
        defaults.setProperty("port", "80");

        assertEquals(7, ((ByteBuffer) CODEC.copy(buffer)).getInt());
        assertEquals(4, buffer.position());
        assertEquals("80", ((Properties) CODEC.copy(new Properties(defaults))).getProperty("port"));
        assertEquals(
                "shop/0.0.0.0",
                CODEC.copy(InetAddress.getByAddress("shop", new byte[4])).toString());
        assertInstanceOf(ApplicationValues.Pair.class, CODEC.copy(new ApplicationValues.Pair("a", 1L)));
    }

    /// In São Paulo, this day began at 1:00.
    @ParameterizedTest
    @ValueSource(strings = {"UTC", "America/Sao_Paulo", "Pacific/Kiritimati", "Europe/Berlin"})
    void aDateKeepsItsDayInAnotherZone(ZoneId zone) {
        LocalDate day = LocalDate.of(2018, 11, 4);
        long sent = day.atStartOfDay(ZoneId.of("Europe/Berlin")).toInstant().toEpochMilli();

        assertEquals(
                day.atStartOfDay(zone).toInstant().toEpochMilli(),
                SqlTimeForm.inZone(sent, 3_600_000, TimeZone.getTimeZone(zone)));
    }

    @Test
    void theDeepestValueArrivesAndADeeperOneIsRefused() {
        assertDepth(new Timestamp(1), each -> Map.entry("k", each));
        assertDepth(ByteBuffer.allocate(1), each -> Collections.unmodifiableList(Arrays.asList(each)));
        assertDepth(JSON.numberNode(1), each -> JSON.arrayNode().add((JsonNode) each));
    }

    private static void assertDepth(Object leaf, UnaryOperator<Object> deeper) {
        List<Object> values = Stream.iterate(leaf, deeper).limit(31).toList();

        assertEquals(values.get(8), SMALL.copy(values.get(8)));
        assertRefused("depthMax", SMALL, values.get(9));
        byte[] tooDeep = Wire.bytes(CODEC, values.get(30));
        assertTrue(assertThrows(WireException.class, () -> Wire.value(SMALL, tooDeep))
                .getMessage()
                .contains("depthMax"));
    }

    @Test
    void theWriterRefusesWhatWouldNotArrive() {
        ArrayNode cycle = JSON.arrayNode();
        cycle.add(cycle);

        assertRefused("depthMax", CODEC, cycle);
        assertRefused("valueToTree", CODEC, JSON.objectNode().putPOJO("a", 1));
        assertRefused("levels of nesting", CODEC, ApplicationValues.message(60));
        assertRefused(
                "would not arrive equal",
                CODEC,
                Value.newBuilder().setStringValue("\ud83d").build());
        assertRefused(
                "java.lang.ThreadLocal at Map1.value.value", CODEC, Map.of("a", Map.entry("b", new ThreadLocal<>())));
        assertRefused("@WireTypes", new ForyCodec(CatalogueSet.of()), List.of(JSON.objectNode()));
        assertRefused("bytesMax", SMALL, ByteBuffer.allocate(1_001));
        assertRefused("bytesMax", SMALL, JSON.textNode("x".repeat(1_001)));
        assertRefused(
                "bytesMax",
                SMALL,
                Value.newBuilder().setStringValue("x".repeat(1_001)).build());
    }

    /// Checkpoints and durable calls store these bytes.
    @Test
    void storedBytesStayReadable() throws IOException {
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        List<Object> values = List.of(
                new Timestamp(1),
                ByteBuffer.allocate(1),
                InetAddress.getByAddress(new byte[4]),
                Map.entry("a", 1),
                properties,
                JSON.objectNode().put("a", 1L),
                ApplicationValues.message(1));

        assertEquals(
                values,
                Wire.value(
                        CODEC,
                        HexFormat.of()
                                .parseHex("00ffcf0700a6ffce020006020000000480897a7affce020051010001001fe599ded10a"
                                        + "ffcf0300510400000000150004001fd9ccddb501ff5a020015046104021fd2b7b5eb0b"
                                        + "ff5b000100011515046104621f95e3d65aff6901000115060461020000001fc9af95e5"
                                        + "05ff510d320b0a0911000000000000f87f")));
    }
}
