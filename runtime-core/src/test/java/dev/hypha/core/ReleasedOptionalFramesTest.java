package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.frames.FormsFrame;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.frames.ThrownFields;
import dev.hypha.spi.WireReader;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whole frames that only peers with a feature bit get: a THREW with kinds and fields, and FORMS.
class ReleasedOptionalFramesTest {
    private static final String THREW = "outcome_threw_fields.hex";
    private static final String FORMS = "forms.hex";
    private static final int FLAGS_AT = 5;
    private static final int BODY_AT = 16;
    private static final FormsFrame OFFER = new FormsFrame(List.of(Long.MIN_VALUE, -2L, 0x0102030405060708L));

    record Line(String article, Optional<BigDecimal> price) {}

    static final class Declined extends IllegalStateException {
        final int code;
        final Map<DayOfWeek, List<Line>> lines;

        Declined(int code, Throwable cause) {
            super("declined", cause);
            this.code = code;
            this.lines = Map.of(DayOfWeek.MONDAY, List.of(new Line("tea", Optional.of(BigDecimal.valueOf(code, 2)))));
        }
    }

    private record ThrewFrame(ThrowableData thrown) implements OutgoingFrame {
        @Override
        public void writeTo(FrameWriter out) {
            OutcomeFrame.writeFailure(9, new Failure.Threw(thrown, new NodeId("node-1")), true, out);
            ThrownFields.write(thrown, out);
        }

        @Override
        public void dropped(CloseReason reason) {
            throw new AssertionError(reason);
        }
    }

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], THREW), hex(new ThrewFrame(ThrowableData.of(declined()))));
        Files.writeString(Path.of(arguments[0], FORMS), hex(OFFER));
    }

    /// A cause without fields lies between two with fields.
    private static Declined declined() {
        Declined top = new Declined(402, new IOException("reset", new Declined(51, null)));
        for (Throwable each = top; each != null; each = each.getCause()) {
            each.setStackTrace(new StackTraceElement[] {new StackTraceElement("shop.Orders", "pay", "Orders.java", 7)});
        }
        return top;
    }

    private static String hex(OutgoingFrame frame) {
        return HexFormat.of().formatHex(FakeTransport.frame(frame)) + "\n";
    }

    private static byte[] bytes(Path fixture) throws IOException {
        return HexFormat.of().parseHex(Files.readString(fixture).strip());
    }

    private static WireReader body(Path fixture) throws IOException {
        return new WireReader(
                new ForyCodec(CatalogueSet.of()),
                ByteBuffer.wrap(bytes(fixture)).position(BODY_AT));
    }

    static List<Path> outcomes() throws IOException {
        return Fixtures.named(THREW);
    }

    static List<Path> offers() throws IOException {
        return Fixtures.named(FORMS);
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    void anExceptionOfAReleaseIsMadeAgainAndSentTheSameWay(Path fixture) throws IOException {
        WireReader in = body(fixture);
        Failure.Threw read = (Failure.Threw) OutcomeFrame.readFailure(bytes(fixture)[FLAGS_AT], in);
        in.expectEnd();
        Declined made = new CallFailedException(OwnExceptionsTestCalls.any(), read)
                .thrown(Declined.class)
                .orElseThrow();

        assertEquals(402, made.code);
        assertEquals(declined().lines, made.lines);
        assertEquals(Files.readString(fixture), hex(new ThrewFrame(read.thrown())));
        assertEquals(
                Files.readString(fixture),
                hex(new ThrewFrame(ThrowableData.encoded(declined(), new ForyCodec(CatalogueSet.of())))));
    }

    @ParameterizedTest
    @MethodSource("offers")
    void formsAreOfferedAsByARelease(Path fixture) throws IOException {
        assertEquals(OFFER, FormsFrame.read(body(fixture)));
        assertEquals(Files.readString(fixture), hex(OFFER));
    }
}
