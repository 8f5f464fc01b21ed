package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.RetryPolicy;
import dev.hypha.ThrowableData;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.spi.WireWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.sql.SQLTimeoutException;
import java.text.ParseException;
import java.time.DayOfWeek;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A function's exception is made again whole, or not at all.
class OwnExceptionsTest {
    record Line(String article, Optional<BigDecimal> price) {}

    abstract static sealed class Refused extends RuntimeException {
        Refused(String message) {
            super(message);
        }
    }

    static final class Late extends Refused {
        final Map<DayOfWeek, List<Line>> lines = new HashMap<>();
        int[] days = {1, 2};
        String note;
        transient Thread ignored = Thread.currentThread();

        Late() {
            super("late");
        }

        @Override
        public String getMessage() {
            return super.getMessage() + " by " + Arrays.toString(days);
        }
    }

    static final class Opaque extends RuntimeException {
        Thread thread;
        String text;
    }

    @DistributedFunction(idempotent = true)
    static void any() {}

    private static CallFailedException failed(Call<?> call, ThrowableData data) {
        return new CallFailedException(call, new Failure.Threw(data, new NodeId("n")));
    }

    private static CallFailedException failed(Throwable thrown) {
        return failed(OwnExceptionsTestCalls.any(), ThrowableData.of(thrown));
    }

    private static void assertNotMade(String why, CallFailedException failed, Class<? extends Throwable> type) {
        assertEquals(Optional.empty(), failed.thrown(type));
        assertHas(failed.getSuppressed()[0].getMessage(), "HYP-CALL-020", why);
    }

    @Test
    void fieldsAndAComputedMessageArrive() {
        Late sent = new Late();
        sent.lines.put(
                DayOfWeek.MONDAY,
                Arrays.asList(
                        new Line("tea", Optional.of(new BigDecimal("1.10"))), null, new Line("", Optional.empty())));

        Late made = assertThrows(
                Late.class, () -> failed(sent).rethrow(IOException.class).rethrow(Refused.class));

        assertEquals("late by [1, 2]", made.getMessage());
        assertEquals(sent.lines, made.lines);
        assertNull(made.note);
        assertNull(made.ignored);
    }

    @Test
    void exceptionsOfTheJdkArrive() {
        for (Throwable sent : List.of(
                new IllegalStateException(),
                new NullPointerException("a"),
                new SocketTimeoutException("b"),
                new NoSuchFileException("a", "b", "c"),
                new URISyntaxException("a b", "blank", 1),
                new ParseException("a", 1),
                new DateTimeParseException("a", "b", 1),
                new UncheckedIOException(new IOException("full")))) {
            Throwable made = failed(sent).thrown(sent.getClass()).orElseThrow();
            assertEquals(sent + " " + sent.getCause(), made + " " + made.getCause());
        }
        assertEquals(
                "57014",
                failed(new SQLTimeoutException("slow", "57014", 3))
                        .thrown(SQLTimeoutException.class)
                        .orElseThrow()
                        .getSQLState());
    }

    @Test
    void onlyTheNamedClassIsMade() {
        assertEquals(
                "java.lang.RuntimeException: late by [1, 2]",
                failed(new Late()).thrown(RuntimeException.class).orElseThrow().toString());
    }

    @Test
    void noExceptionIsMadeWithAMissingField() {
        Opaque withThread = new Opaque();
        withThread.thread = Thread.currentThread();
        Opaque large = new Opaque();
        large.text = "x".repeat(40_000);
        ThrowableData late = ThrowableData.of(new Late());

        assertNotMade("Opaque.thread was not sent", failed(withThread), Opaque.class);
        assertNotMade("Opaque.text was not sent", failed(large), Opaque.class);
        assertNotMade("upgrade that node", failed(OwnExceptionsTestCalls.any(), late.withFields(Map.of())), Late.class);
        assertNotMade(
                "too large",
                failed(OwnExceptionsTestCalls.any(), late.withFields(Map.of("#", "1", "Late.days", "=2000000000"))),
                Late.class);
    }

    @Test
    void aParentThatLetsItPassDoesNotMultiplyRetries() {
        CallFailedException retried =
                failed(OwnExceptionsTestCalls.any().retrying(RetryPolicy.upTo(3)), ThrowableData.of(new Late()));

        assertTrue(ThrowableData.of(retried.thrown(Late.class).orElseThrow()).isGivenUp());
        assertFalse(ThrowableData.of(failed(new Late()).thrown(Late.class).orElseThrow())
                .isGivenUp());
    }

    /// Durable calls store these texts, and other nodes read these bytes.
    @Test
    void theFormatStays() {
        ThrowableData data = ThrowableData.of(new Late());
        WireWriter out = new WireWriter(new ForyCodec(CatalogueSet.of()), ByteBuffer.allocate(64));
        ThrownFields.write(data.withFields(Map.of("#", "", "a", "=1")), out);

        assertEquals(
                Map.of(
                        "#",
                        "1",
                        "#message",
                        "=late",
                        "Late.lines",
                        "=0",
                        "Late.days",
                        "=2",
                        "Late.days/0",
                        "=1",
                        "Late.days/1",
                        "=2"),
                data.fields());
        assertEquals(
                ByteBuffer.wrap(HexFormat.of().parseHex("020223010261033d31")),
                out.buffer().flip());
    }
}
