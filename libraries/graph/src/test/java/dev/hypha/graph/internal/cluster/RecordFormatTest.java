package dev.hypha.graph.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobSpec;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobRecord;
import dev.hypha.jobs.internal.JobState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stored form of records: texts of any length, results, and damaged bytes.
class RecordFormatTest {
    private static JobRecord record(int characters, Optional<JobEnding> end) {
        JobSpec spec = JobSpec.named("large")
                .source("edges", Map.of("path", "/" + "x".repeat(characters)))
                .algorithm("wcc", Map.of())
                .execution(JobSpec.Execution.of(2))
                .build();
        JobState state = end.map(JobEnding::how).orElse(JobState.PAUSED);
        return new JobRecord("large", new GraphPlan(spec), state, 23, 20, Instant.EPOCH, end, List.of());
    }

    private static void assertKept(JobRecord job) {
        assertTrue(job.equals(RecordFormat.read(RecordFormat.write(job))), "the record is read as it was written");
    }

    @Test
    void textsOfAnyLengthAreStored() {
        assertKept(record(100_000, Optional.empty()));
        JobEnding failed = new GraphEnding(new JobEnd(Optional.empty(), "HYP-GRAPH-003 " + "\u00e4".repeat(100_000)));
        assertKept(record(1, Optional.of(failed)));
        assertTrue(failed.failure().length() < 5000, "a status does not contain all of it");
        assertTrue(failed.failure().startsWith("HYP-GRAPH-003 \u00e4")
                && failed.failure().contains("100014"));
    }

    @Test
    void resultsAreStored() {
        JobResult result = new JobResult(3, 4, 5, 60, 7, List.of(0.5, 1.5), 1, 2);
        assertKept(record(1, Optional.of(new GraphEnding(new JobEnd(Optional.of(result), "")))));
    }

    @Test
    void cutAndChangedRecordsAreRefused() {
        ByteBuffer stored = RecordFormat.write(record(1, Optional.empty()));
        for (int length = 0; length < stored.remaining(); length++) {
            ByteBuffer cut = stored.duplicate().limit(length);
            assertThrows(JobException.class, () -> RecordFormat.read(cut), () -> "cut at " + cut.limit());
        }
        for (int i = 0; i < 8; i++) {
            byte[] bytes = new byte[stored.remaining()];
            stored.duplicate().get(bytes);
            bytes[i] ^= (byte) 0x80;
            assertThrows(JobException.class, () -> RecordFormat.read(ByteBuffer.wrap(bytes)), "changed length");
        }
    }

    @Test
    void aJobWithAPathThatIsRefusedTodayIsStillRead() {
        JobSpec spec = JobSpec.named("old")
                .source("edges", Map.of("path", "~/edges"))
                .algorithm("wcc", Map.of())
                .build();
        assertKept(new JobRecord(
                "old", new GraphPlan(spec), JobState.PAUSED, 1, 1, Instant.EPOCH, Optional.empty(), List.of()));
    }

    private static JobRecord owned(List<String> owner) {
        JobRecord plain = record(1, Optional.empty());
        return new JobRecord(plain.id(), plain.plan(), plain.state(), 23, 20, plain.submitted(), plain.end(), owner);
    }

    @Test
    void theOwnerKeepsItsFormBehindARecordThatEarlierMastersRead() throws IOException {
        JobRecord job = owned(List.of("spiffe://shop/client/orders", "spiffe://shop/client/console"));
        String stored = Files.readString(Path.of("src/test/resources/dev/hypha/graph/record-with-owner-1.hex"))
                .strip();

        String written = HexFormat.of().formatHex(RecordFormat.write(job).array());
        assertEquals(stored, written);
        assertEquals(job, RecordFormat.read(ByteBuffer.wrap(HexFormat.of().parseHex(stored))));
        assertTrue(written.startsWith(
                HexFormat.of().formatHex(RecordFormat.write(owned(List.of())).array())));
    }
}
