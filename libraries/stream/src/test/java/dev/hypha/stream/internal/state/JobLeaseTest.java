package dev.hypha.stream.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobLeaseTest {
    private static final Duration EXPIRY = Duration.ofSeconds(15);
    private static final CheckpointKey FIRST = new CheckpointKey("stream-leases/views", 1, "holder");

    private final CheckpointStore store = new MemoryCheckpointStore();
    private long nanos;
    private final JobLease one = new JobLease(store, "views", EXPIRY, () -> nanos);
    private final JobLease other = new JobLease(store, "views", EXPIRY, () -> nanos);

    @Test
    void itStaysWhileItIsRenewedAndPassesOnWhenItIsNot() {
        for (int look = 0; look < 5; look++) {
            assertEquals(List.of(true, false), List.of(one.hold(), other.hold()));
            nanos += EXPIRY.toNanos();
        }

        assertEquals(List.of(true, false, true), List.of(other.hold(), one.hold(), other.hold()));
        assertEquals(1, store.list(FIRST.scope()).size());
    }

    @Test
    void aReleasePassesItOnAtOnceAndAFormerHolderCannotReleaseIt() {
        assertTrue(one.hold());
        one.release();
        assertTrue(other.hold());

        one.release();
        assertFalse(one.hold());
    }

    @ParameterizedTest
    @CsvSource({"1 free, true", "1 6f1c2f0e-3b0a-4f57-9a43-5d1b7e0c2a11 7, false", "2 free, false"})
    void itReadsTheFirstFormatAndWaitsForAnyOther(String text, boolean isFree) {
        store.save(FIRST, UTF_8.encode(text));

        assertEquals(isFree, one.hold());
    }
}
