package dev.hypha.stream.internal.worker;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Codecs;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker tells its driver why the checkpoint store takes no writes as one of a release does.
@Timeout(60)
class ReleasedStoreTroubleTest {
    private static final String FIXTURE = "store-trouble.hex";
    private static final Codec OUTPUTS = Codecs.of(Report.OfOutput.class);

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], FIXTURE), reportOfAFullStore());
    }

    /// What a worker reports between a write that has failed and the next attempt.
    private static String reportOfAFullStore() {
        StoreAttempts attempts = new StoreAttempts();
        List<Report.OfOutput> reported = new ArrayList<>();
        attempts.perform(() -> reported.add(attempts.report()
                .orElseThrow(() -> new CheckpointException(CheckpointException.Kind.UNAVAILABLE, "the disk is full"))));
        return HexFormat.of().formatHex(OUTPUTS.encode(reported.getFirst())) + "\n";
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theTroubleIsReadAndWrittenAsByARelease(Path fixture) throws IOException {
        String released = Files.readString(fixture);
        var read = (Report.OfOutput) OUTPUTS.read(new ByteReader(HexFormat.of().parseHex(released.strip())));

        assertEquals(Report.CHECKPOINT_STORE, read.step());
        assertHas(read.trouble(), "the disk is full");
        assertEquals(released, reportOfAFullStore());
    }
}
