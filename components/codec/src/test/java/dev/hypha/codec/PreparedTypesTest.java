package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.codec.Sample.Box;
import dev.hypha.codec.Sample.Line;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A codec says for which values it has its code.
final class PreparedTypesTest {
    private static final Line LINE = new Line("tea", 2);

    private final ForyCodec codec = new ForyCodec(CatalogueSet.of(Sample.catalogue()));

    interface Declared {
        List<Line> list();

        Map<String, List<Line>> map();

        Optional<Line> optional();

        Line[] array();

        Box<String> generic();
    }

    private static Type declared(String name) throws NoSuchMethodException {
        return Declared.class.getMethod(name).getGenericReturnType();
    }

    private boolean isReadyToRead(Type type, byte[] bytes) {
        return codec.isReadyToRead(type, new WireReader(codec, ByteBuffer.wrap(bytes)));
    }

    static Stream<Arguments> emptyAndFull() {
        return Stream.of(
                Arguments.of("list", List.of(), List.of(LINE)),
                Arguments.of("map", Map.of("a", List.of()), Map.of("a", List.of(LINE))),
                Arguments.of("optional", Optional.empty(), Optional.of(LINE)),
                Arguments.of("array", null, new Line[] {LINE}),
                Arguments.of("generic", null, new Box<>("tea")));
    }

    @ParameterizedTest
    @MethodSource("emptyAndFull")
    void onlyAValueWithItsRecordsPreparesForReading(String name, Object empty, Object full)
            throws NoSuchMethodException {
        byte[] bytes = Wire.bytes(codec, full);
        var _ = Wire.roundTrip(codec, empty);
        assertFalse(isReadyToRead(declared(name), bytes));

        var _ = Wire.value(codec, bytes);
        assertTrue(isReadyToRead(declared(name), bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "map", "optional", "array", "generic"})
    void preparingATypeGeneratesTheCodeOfItsRecordsAlone(String name) throws NoSuchMethodException {
        codec.prepare(declared(name));

        assertTrue(codec.isReadyToWrite(declared(name)));
        assertFalse(codec.isReadyToWrite(Sample.Order.class));
    }

    @Test
    void anyValuePreparesForTheTypesOfTheJdkButNotForRecords() throws NoSuchMethodException {
        assertFalse(codec.isReadyToWrite(UUID.class));

        var _ = Wire.bytes(codec, Optional.empty());
        assertTrue(codec.isReadyToWrite(UUID.class));
        assertFalse(codec.isReadyToWrite(declared("optional")));

        var _ = Wire.bytes(codec, Optional.of(LINE));
        assertTrue(codec.isReadyToWrite(declared("optional")));
    }

    @Test
    void theFixedFormNeedsNoPreparationAndGivesNone() throws NoSuchMethodException {
        ValueCodec agreed = codec.agreedWith(Set.copyOf(codec.fixedForms()));
        byte[] few = Wire.bytes(agreed, List.of(LINE));
        assertTrue(agreed.isReadyToWrite(Line.class));
        assertTrue(isReadyToRead(declared("list"), few));
        assertFalse(codec.agreedWith(Set.of()).isReadyToWrite(Line.class));

        var _ = Wire.value(codec, few);
        assertFalse(isReadyToRead(declared("list"), Wire.bytes(codec, List.of(LINE))));
    }

    @Test
    void nullNeedsNoPreparation() {
        assertTrue(isReadyToRead(Line.class, Wire.bytes(codec, null)));
    }

    @Test
    void warmingUpPreparesBothDirections() {
        codec.warmUp();

        assertTrue(codec.isReadyToWrite(Line.class));
        assertTrue(isReadyToRead(Line.class, Wire.bytes(codec, LINE)));
        assertEquals(LINE, Wire.roundTrip(codec, LINE));
    }
}
