package dev.hypha.text.internal;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/// Tests that a damaged manifest of Iceberg gives an `IOException`, after which the table is judged without it.
///
/// As a test it replays the stored inputs; with `JAZZER_FUZZ=1` it looks for new ones.
@Tag("large")
class AvroRecordsFuzzTest {
    @FuzzTest(maxDuration = "1m")
    @Timeout(120)
    void anyBytesAreRecordsOrARefusal(byte[] bytes) throws IOException {
        Path file = Files.write(Path.of("target", "fuzzed.avro"), bytes);
        try {
            AvroRecords.read(file, _ -> {});
        } catch (IOException refusal) {
            // Any other exception fails the test.
        }
    }
}
