package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.testkit.HookedStore;
import dev.hypha.testkit.internal.Provokes;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// What a master stores, before and after another one has begun.
class MasterRecordsTest {
    private final MemoryCheckpointStore store = new MemoryCheckpointStore();

    private static final StoreSettings SETTINGS = new StoreSettings("hooked", Map.of());

    private static PlainJob plan() {
        return new PlainJob("ranks", SETTINGS);
    }

    private static JobRecord record(String id, String failure) {
        return new JobRecord(
                id,
                plan(),
                JobState.FAILED,
                1,
                0,
                Instant.EPOCH,
                Optional.of(new PlainJob.Ending(JobState.FAILED, failure)),
                List.of());
    }

    private static MasterEffect save(String id) {
        return new MasterEffect.Save(record(id, "HYP-GRAPH-003 x"));
    }

    private static MasterEffect start(String id) {
        return new MasterEffect.Start(new DriverId(id, 1), plan());
    }

    private static MasterRecords begin(CheckpointStore in) {
        return new MasterRecords(
                in,
                SETTINGS,
                PlainJob.KIND,
                new StoreLeadership(in, PlainJob.KIND, InstantSource.fixed(Instant.EPOCH)));
    }

    private List<String> ids() {
        return begin(store).all().stream().map(JobRecord::id).toList();
    }

    @Test
    void driversAreStartedOnceTheirRecordsAreStored() {
        AtomicReference<Optional<RuntimeException>> failure = new AtomicReference<>(Optional.empty());
        MasterRecords records = begin(HookedStore.around(store, (step, _) -> {
            if (step.equals("save") && failure.get().isPresent()) {
                throw failure.get().get();
            }
        }));
        failure.set(Optional.of(new CheckpointException(CheckpointException.Kind.FULL, "full")));
        assertFalse(records.store(List.of(save("one"), start("one"))));
        assertEquals(List.of(), records.ready());
        failure.set(Optional.empty());
        assertTrue(records.store(List.of()));
        assertEquals(List.of(start("one")), records.ready());
        assertEquals(List.of("one"), ids());
    }

    @Test
    @Provokes("IllegalStateException: a bug")
    void oneRecordThatCannotBeStoredStopsNoOther() {
        MasterRecords records = begin(HookedStore.around(store, (step, arguments) -> {
            if (step.equals("save") && arguments.getFirst().toString().contains("bad")) {
                throw new IllegalStateException("a bug");
            }
            if (step.equals("save") && arguments.getFirst().toString().contains("large")) {
                throw new CheckpointException(CheckpointException.Kind.TOO_LARGE, "too large");
            }
        }));
        assertTrue(records.store(List.of(save("bad"), save("large"), start("bad"), save("good"))));
        assertEquals(List.of(start("bad")), records.ready());
        assertEquals(List.of("good"), ids());
    }

    @Test
    void whatAnotherMasterHasStoredIsNotWrittenOver() {
        MasterRecords old = begin(store);
        assertTrue(old.store(List.of(save("one"))));
        MasterRecords young = begin(store);
        assertTrue(young.term() > old.term());
        assertFalse(old.store(List.of(save("two"), start("two"))));
        assertTrue(old.isOutdone());
        assertEquals(List.of(), old.ready());
        assertEquals(List.of("one"), ids());
    }

    /// The other one may have read before this was stored.
    @Test
    void whatIsStoredWhileAnotherMasterBeginsIsNotAcknowledged() {
        MasterRecords[] other = new MasterRecords[1];
        MasterRecords old = begin(HookedStore.around(store, (step, _) -> {
            if (step.equals("save")) {
                other[0] = begin(store);
                assertEquals(List.of(), other[0].all());
            }
        }));
        assertFalse(old.store(List.of(save("one"), start("one"))));
        assertEquals(List.of(), old.ready());
    }

    /// A moment without the store would lose jobs for good otherwise, as the next record is written over them.
    @Test
    void aStoreThatFailsIsNotTakenForAnEmptyOne() {
        assertTrue(begin(store).store(List.of(save("one"))));
        CheckpointException.Kind[] kind = {CheckpointException.Kind.UNAVAILABLE};
        MasterRecords records = begin(HookedStore.around(store, (step, _) -> {
            if (step.equals("load")) {
                throw new CheckpointException(kind[0], "gone");
            }
        }));
        assertThrows(CheckpointException.class, records::all);
        kind[0] = CheckpointException.Kind.CORRUPT;
        assertEquals(List.of(), records.all(), "what is damaged is passed over");
    }

    @Test
    void checkpointsGoWithTheJobThatIsForgotten() {
        MasterRecords records = begin(store);
        records.store(List.of(save("one"), save("two")));
        for (String job : List.of("one", "two")) {
            new CheckpointCatalog(store, "plain/" + job).claim(0);
        }
        assertTrue(records.store(List.of(new MasterEffect.Forget("one", plan()))));
        assertEquals(List.of("two"), ids());
        assertEquals(List.of("plain/two"), store.scopes("plain"));
    }
}
