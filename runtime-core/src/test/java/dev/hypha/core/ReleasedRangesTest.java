package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.RangeFrame;
import dev.hypha.spi.WireReader;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.transport.FrameType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// QUEUED, STARTED and PROCEED name a range of calls as those of a release do, also beside their other flags.
class ReleasedRangesTest {
    private static final String FIXTURE = "ranges.hex";
    private static final int FLAGS_AT = 5;
    private static final int BODY_AT = 16;
    private static final List<RangeFrame> FRAMES = List.of(
            new RangeFrame(new ControlFrame(FrameType.QUEUED, 0, 9), 2),
            new RangeFrame(
                    new ControlFrame(
                            FrameType.QUEUED, ControlFlags.QUEUED_FOR_PROCESSOR | ControlFlags.QUEUED_AGAIN, 9),
                    127),
            new RangeFrame(new ControlFrame(FrameType.STARTED, 0, 9), 128),
            new RangeFrame(new ControlFrame(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, 9), 1024),
            new RangeFrame(new ControlFrame(FrameType.PROCEED, 0, 9), 300));

    /// Writes the fixture into a folder, with one frame in each line.
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0], FIXTURE), written());
    }

    private static List<String> written() {
        return FRAMES.stream()
                .map(FakeTransport::frame)
                .map(HexFormat.of()::formatHex)
                .toList();
    }

    private static int countIn(String line) {
        byte[] frame = HexFormat.of().parseHex(line);
        WireReader body = new WireReader(
                new ForyCodec(CatalogueSet.of()), ByteBuffer.wrap(frame).position(BODY_AT));
        int count = RangeFrame.count(frame[FLAGS_AT], body);
        body.expectEnd();
        return count;
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void rangesAreReadAndWrittenAsByARelease(Path fixture) throws IOException {
        List<String> released = Files.readAllLines(fixture);

        assertEquals(
                FRAMES.stream().map(RangeFrame::count).toList(),
                released.stream().map(ReleasedRangesTest::countIn).toList());
        assertEquals(released, written());
    }
}
