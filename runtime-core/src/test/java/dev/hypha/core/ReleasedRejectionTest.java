package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A rejection that lets its caller wait for room has one more byte. It is no [GoldenCallFrame], as it is valid
/// without.
class ReleasedRejectionTest {
    private static final String FIXTURE = "outcome_rejected_fits_later.hex";

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], FIXTURE), frame());
    }

    private static String frame() {
        Failure full = new Failure.Rejected(new NodeId("node-1"), Duration.ofMillis(50));
        return HexFormat.of().formatHex(FakeTransport.frame(new OutcomeFrame.Refusal(9, full, true))) + "\n";
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void itsBytesAreThoseOfARelease(Path fixture) throws IOException {
        assertEquals(Files.readString(fixture), frame());
    }
}
