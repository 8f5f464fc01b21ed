package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.KeyMemory;
import dev.hypha.core.internal.inspection.MeasuredCodec;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The fields of an exception that need the codec of arguments.
class EncodedFieldsTest {
    private static final Path FIXTURE = Path.of("src/test/resources/exception-fields-2.txt");
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of(new EncodedFieldsTestCatalogue()));

    sealed interface Code {}

    enum Codes implements Code {
        SOLD_OUT;

        /// Does not travel, and so needs no catalogue.
        @SuppressWarnings("ImmutableEnumChecker") // the test needs a field of any class
        final Unlisted hint = new Unlisted("");
    }

    record Line(String article, int count) {}

    record Unlisted(String secret) {}

    static final class Refusal extends RuntimeException {
        final Code code = Codes.SOLD_OUT;
        final Map<String, Object> details;
        byte[] body;
        final Unlisted note = new Unlisted("n".repeat(40));

        Refusal(Object detail) {
            details = Map.of("detail", detail);
        }
    }

    @DistributedFunction
    static void order(Code code, Line line) {}

    private static CallFailedException failed(ThrowableData data) {
        return new CallFailedException(OwnExceptionsTestCalls.any(), new Failure.Threw(data, new NodeId("n")));
    }

    private static ThrowableData sent(Throwable thrown) {
        return ThrowableData.encoded(thrown, CODEC).decodedBy(CODEC);
    }

    private static Refusal made(ThrowableData data) {
        return failed(data).thrown(Refusal.class).orElseThrow();
    }

    private static String problem(ThrowableData data) {
        CallFailedException failed = failed(data);
        assertEquals(Optional.empty(), failed.thrown(Refusal.class));
        return ThrowableData.of(failed.getSuppressed()[0]).stackTrace();
    }

    @Test
    void eachExceptionGetsItsOwnCopyOfTheValuesThatWereThrown() {
        List<Line> lines = new ArrayList<>(List.of(new Line("tea", 2)));
        ThrowableData data = sent(new Refusal(lines));
        lines.clear();
        ((List<?>) made(data).details.get("detail")).clear();

        assertEquals(Map.of("detail", List.of(new Line("tea", 2))), made(data).details);
    }

    @Test
    void aLargeFieldArrivesAndLeavesRoomForTheNext() {
        Refusal large = new Refusal(1);
        large.body = new byte[30_000];
        Refusal made = made(sent(large));

        assertArrayEquals(large.body, made.body);
        assertEquals(large.note, made.note);
    }

    @Test
    void theLimitHoldsForAllFieldsTogether() {
        Refusal large = new Refusal(new byte[40_000]);
        large.body = new byte[40_000];

        assertHas(problem(sent(large)), "HYP-CALL-020", "Refusal.body was not sent", "65536");
    }

    @Test
    void anUnlistedTypeIsNamedWithoutItsValue() {
        String problem = problem(sent(new Refusal(new Unlisted("hunter2"))));

        assertHas(problem, "Refusal.details was not sent", "Unlisted", "@WireType");
        assertFalse(problem.contains("hunter2"), problem);
    }

    @Test
    void aFieldThatCannotTravelNeverReachesTheWriter() {
        List<Object> written = new ArrayList<>();
        ValueCodec watched = new ValueCodec() {
            @Override
            public void check(Object value, int bytesMax) {
                new MeasuredCodec(CODEC.renewing()).check(value, bytesMax);
            }

            @Override
            public void write(Object value, WireWriter out) {
                written.add(value.getClass());
            }

            @Override
            public Object read(WireReader in) {
                return CODEC.read(in);
            }

            @Override
            public Object copy(Object value) {
                return CODEC.copy(value);
            }
        };
        for (Object detail : List.of(
                new byte[70_000],
                ByteBuffer.allocate(70_000),
                Collections.nCopies(Integer.MAX_VALUE, 1),
                Collections.nCopies(100, new Line("x".repeat(1_000), 1)),
                new Unlisted(""),
                new IOException(),
                Path.of("x"))) {
            written.clear();

            assertHas(
                    ThrowableData.encoded(new Refusal(detail), watched).fields().get("Refusal.details"), "! ");
            assertEquals(List.of(Codes.class), written);
        }
    }

    @Test
    void theOldestKeysLoseTheirFieldsButKeepTheirFailures() {
        KeyMemory memory = new KeyMemory(100_000);
        Failure failure = failed(sent(new Refusal(new byte[30_000]))).failure();
        List<KeyMemory.Key> keys =
                Stream.of("a", "b", "c").map(text -> new KeyMemory.Key(1, text)).toList();
        keys.forEach(key -> memory.put(key, KeyMemory.failure(failure, 1)));

        List<Boolean> hasFields = new ArrayList<>();
        for (KeyMemory.Key key : keys) {
            Failure kept = assertThrows(
                            CallRefusedException.class,
                            () -> memory.get(key)
                                    .read(OwnExceptionsTestCalls.any().function(), CODEC, new NodeId("n")))
                    .failure();
            assertEquals(failure, kept);
            hasFields.add(!((Failure.Threw) kept).thrown().fields().isEmpty());
        }
        assertEquals(List.of(false, true, true), hasFields);
    }

    @Test
    void aCycleCostsOnlyItsField() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(List.of(cycle));

        assertHas(problem(sent(new Refusal(cycle))), "Refusal.details was not sent");
    }

    @Test
    void aCallerReadsOnlyTheTypesOfItsOwnCatalogues() {
        ThrowableData data = ThrowableData.encoded(new Refusal(1), CODEC);

        assertHas(problem(data.decodedBy(new ForyCodec(CatalogueSet.of()))), "Refusal.code", "no catalogue here");
        assertHas(problem(data), "needs the types of a runtime");
    }

    @Test
    void aDamagedFieldOrOneOfAnotherTypeOrVersionIsRefused() {
        ThrowableData data = sent(new Refusal(1));
        String code = data.fields().get("Refusal.code");
        for (String other : List.of(
                "!2:",
                "!2:*",
                code.substring(0, 11),
                code.replace("!2", "!3"),
                data.fields().get("Refusal.details"))) {
            assertHas(
                    problem(data.withFields(Map.of("#", "1", "Refusal.code", other))), "HYP-CALL-020", "Refusal.code");
        }
    }

    /// Durable calls store these strings, so never write the fixture again.
    @Test
    void theFormatStays() throws IOException {
        Map<String, String> stored = Files.readAllLines(FIXTURE).stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Refusal refusal = new Refusal(new Line("tea", 2));
        Refusal made = made(sent(new Refusal(0)).withFields(stored));

        assertEquals(List.of(refusal.code, refusal.details, refusal.note), List.of(made.code, made.details, made.note));
        assertEquals(stored, sent(refusal).fields());
    }
}
