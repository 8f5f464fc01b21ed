package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// What the master decides, replayed from seeds: masters, drivers and nodes that are lost, answers too.
class MasterTest {
    private static final JobEnding RESULT = new PlainJob.Ending(JobState.DONE, "");
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private static NodeId node(int number) {
        return new NodeId("node-" + number);
    }

    private static MasterRequest.Report report(DriverId driver, int node, List<NodeId> workers) {
        return new MasterRequest.Report(
                driver,
                PlainJob.of("ranks"),
                0,
                new PlainJob.News(node(node), workers),
                List.of("a line"),
                0,
                DriverOrder.GO,
                List.of());
    }

    private static MasterRequest.Report report(
            DriverId driver, int execution, List<NodeId> workers, DriverOrder order) {
        MasterRequest.Report report = report(driver, 1, workers);
        return new MasterRequest.Report(
                driver, report.plan(), execution, report.news(), report.lines(), report.from(), order, List.of());
    }

    private static List<JobView> views(MasterAnswer answer) {
        return assertInstanceOf(MasterAnswer.Jobs.class, answer).jobs();
    }

    private static JobView submit(Master master, String request) {
        return views(master.on(new MasterRequest.Submit(request, PlainJob.of("ranks")), BEGIN))
                .getFirst();
    }

    private static DriverOrder order(MasterAnswer answer) {
        return assertInstanceOf(MasterAnswer.Noted.class, answer).order();
    }

    private static List<MasterEffect.Start> starts(Master master) {
        return master.effects().stream()
                .filter(MasterEffect.Start.class::isInstance)
                .map(MasterEffect.Start.class::cast)
                .toList();
    }

    @Test
    void anEndlessJobOutlivesAnyNumberOfDriversThatLastAWhile() {
        Master master = new Master(List.of(), BEGIN);
        String id = views(master.on(
                        new MasterRequest.Submit("00000001", new PlainJob("views", StoreSettings.IN_MEMORY, true)),
                        BEGIN))
                .getFirst()
                .id();
        for (int attempt = 1; attempt <= 10_000; attempt++) {
            Instant now = BEGIN.plus(Duration.ofHours(attempt));
            assertEquals(DriverOrder.GO, order(master.on(report(new DriverId(id, attempt), 1, List.of()), now)));
            master.tick(now, Set.of(node(1)), (_, _) -> true);
        }
    }

    @Test
    void aJobWaitsForItsNodesWithoutUsingUpItsDrivers() {
        Master master = new Master(List.of(), BEGIN);
        String id = submit(master, "00000001").id();
        assertEquals(1, starts(master).size());

        for (int minute = 1; minute <= 2 * Master.ATTEMPTS_MAX; minute++) {
            master.tick(BEGIN.plus(Duration.ofMinutes(minute)), Set.of(), (_, _) -> false);
        }
        assertEquals(List.of(), starts(master));
        String log = master.on(new MasterRequest.Logs(id, 0), BEGIN).toString();
        assertEquals(2, log.split("waits for a node", -1).length, log);

        master.tick(BEGIN.plus(Duration.ofHours(1)), Set.of(), (_, _) -> true);
        assertEquals(new DriverId(id, 2), starts(master).getFirst().driver());
    }

    @Test
    void aSubmissionThatIsSentTwiceIsOneJob() {
        Master master = new Master(List.of(), BEGIN);
        JobView first = submit(master, "00000001");
        assertEquals(first.id(), submit(master, "00000001").id());
        assertFalse(first.id().equals(submit(master, "00000002").id()));
        assertEquals(2, starts(master).size());
        JobException several =
                assertThrows(JobException.class, () -> master.on(new MasterRequest.Jobs("ranks"), BEGIN));
        assertTrue(several.getMessage().contains(first.id()), several::getMessage);
        assertThrows(JobException.class, () -> master.on(new MasterRequest.Logs("none", 0), BEGIN));
    }

    @Test
    void aSilentDriverIsReplacedAndToldToStop() {
        Master master = new Master(List.of(), BEGIN);
        String id = submit(master, "00000001").id();
        DriverId first = new DriverId(id, 1);
        assertEquals(DriverOrder.GO, order(master.on(report(first, 1, List.of()), BEGIN)));
        Instant later = BEGIN.plus(Master.DRIVER_SILENCE).plusMillis(1);
        starts(master);
        master.tick(later, Set.of(), (_, _) -> true);
        assertEquals(new DriverId(id, 2), starts(master).getFirst().driver());
        assertEquals(DriverOrder.STOP, order(master.on(report(first, 1, List.of()), later)));
        assertEquals(DriverOrder.STOP, order(master.on(new MasterRequest.Ended(first, RESULT), later)));
        assertEquals(JobState.RUNNING, submit(master, "00000001").state());
    }

    @Test
    void theDriverOfALostNodeIsReplacedAtOnce() {
        Master master = new Master(List.of(), BEGIN);
        DriverId first = new DriverId(submit(master, "00000001").id(), 1);
        master.on(report(first, 1, List.of()), BEGIN);
        starts(master);
        master.tick(BEGIN.plusMillis(1), Set.of(node(2)), (_, _) -> true);
        assertEquals(List.of(), starts(master));
        master.tick(BEGIN.plusMillis(2), Set.of(node(1)), (_, _) -> true);
        assertEquals(2, starts(master).getFirst().driver().attempt());
    }

    @Test
    void aPausedJobOutlivesEverything() {
        Master before = new Master(List.of(), BEGIN);
        String id = submit(before, "00000001").id();
        before.on(report(new DriverId(id, 1), 1, List.of()), BEGIN);
        before.on(new MasterRequest.Change("ranks", JobChange.PAUSE), BEGIN);
        Map<String, JobRecord> stored = new HashMap<>();
        save(before.effects(), stored);

        Master after = new Master(stored.values(), BEGIN);
        Instant later = BEGIN.plus(Duration.ofMinutes(1));
        after.tick(later, Set.of(), (_, _) -> true);
        assertEquals(List.of(), starts(after));
        after.on(new MasterRequest.Change("ranks", JobChange.RESUME), later);
        assertEquals(new DriverId(id, 2), starts(after).getFirst().driver());
    }

    private static void save(List<MasterEffect> effects, Map<String, JobRecord> stored) {
        for (MasterEffect effect : effects) {
            if (effect instanceof MasterEffect.Save(JobRecord job)) {
                stored.put(job.id(), PlainJob.KIND.read(PlainJob.KIND.write(job)));
                assertEquals(job, stored.get(job.id()));
            }
        }
    }

    @Test
    void slotsAreGivenOnceAndJobsWaitForEachOther() {
        Master master = new Master(List.of(), BEGIN);
        DriverId one = new DriverId(submit(master, "00000001").id(), 1);
        DriverId two = new DriverId(submit(master, "00000002").id(), 1);
        List<NodeId> nodes = List.of(node(1), node(2), node(3));
        MasterRequest wanted = new MasterRequest.Allocate(one, 0, 3, 2, nodes, true);
        master.on(new MasterRequest.Register(node(1), 2), BEGIN);
        assertEquals(new MasterAnswer.Slots(List.of(), 2), master.on(wanted, BEGIN), "two nodes are to come");
        master.on(new MasterRequest.Register(node(2), 2), BEGIN);
        MasterRequest hasty = new MasterRequest.Allocate(one, 0, 3, 2, nodes, false);
        MasterAnswer given = new MasterAnswer.Slots(List.of(node(1), node(2), node(1)), 4);
        assertEquals(given, master.on(hasty, BEGIN));
        assertEquals(
                new MasterAnswer.Slots(List.of(node(1), node(2), node(1)), 3), master.on(hasty, BEGIN), "asked twice");
        MasterRequest other = new MasterRequest.Allocate(two, 0, 2, 1, nodes, false);
        assertEquals(new MasterAnswer.Slots(List.of(), 2), master.on(other, BEGIN), "node-1 is full");
        assertEquals(
                new MasterAnswer.Workers(List.of(
                        new NodeSlots(node(1), 2, 2, List.of(one.job())),
                        new NodeSlots(node(2), 2, 1, List.of(one.job())))),
                master.on(new MasterRequest.Workers(), BEGIN));
        master.on(new MasterRequest.Ended(one, RESULT), BEGIN);
        assertEquals(new MasterAnswer.Slots(List.of(node(1), node(2)), 2), master.on(other, BEGIN));
        master.tick(BEGIN.plus(MasterNodes.SILENCE).plusMillis(1), Set.of(), (_, _) -> true);
        assertEquals(
                new MasterAnswer.Workers(List.of()), master.on(new MasterRequest.Workers(), BEGIN), "silent nodes");
    }

    @Test
    void oldJobsAreForgotten() {
        Master master = new Master(List.of(), BEGIN);
        Map<String, JobRecord> stored = new TreeMap<>();
        for (int i = 0; i < Master.ENDED_MAX + 3; i++) {
            String id = submit(master, "0000" + (1000 + i)).id();
            master.on(new MasterRequest.Ended(new DriverId(id, 1), new PlainJob.Ending(JobState.FAILED, "x")), BEGIN);
            for (MasterEffect effect : master.effects()) {
                save(List.of(effect), stored);
                if (effect instanceof MasterEffect.Forget(String old, var _)) {
                    stored.remove(old);
                }
            }
        }
        assertEquals(Master.ENDED_MAX, stored.size());
        assertTrue(stored.containsKey("ranks-00001102"));
    }

    private static void runShortJobs(Master master, int first, int count) {
        for (int i = first; i < first + count; i++) {
            String id = submit(master, "0000" + i).id();
            master.on(new MasterRequest.Ended(new DriverId(id, 1), RESULT), BEGIN);
        }
    }

    private static boolean knows(Master master, String id) {
        return master.views().stream().anyMatch(job -> job.id().equals(id));
    }

    @Test
    void aLongJobIsForgottenByTheTimeOfItsEnd() {
        Master master = new Master(List.of(), BEGIN);
        String id = submit(master, "00000001").id();
        runShortJobs(master, 1000, Master.ENDED_MAX);

        master.on(new MasterRequest.Ended(new DriverId(id, 1), RESULT), BEGIN);
        runShortJobs(master, 2000, Master.ENDED_MAX - 1);
        assertTrue(knows(master, id));

        runShortJobs(master, 3000, 1);
        assertFalse(knows(master, id));
    }

    @Test
    void jobsThatSucceedNeverDisplaceTheCheckpointsOfOneThatFailed() {
        Master master = new Master(List.of(), BEGIN);
        PlainJob lasting = new PlainJob("lasting", new StoreSettings("file", Map.of("path", "/checkpoints")));
        String id = views(master.on(new MasterRequest.Submit("00000001", lasting), BEGIN))
                .getFirst()
                .id();
        master.on(new MasterRequest.Ended(new DriverId(id, 1), new PlainJob.Ending(JobState.FAILED, "x")), BEGIN);

        runShortJobs(master, 1000, 2 * Master.ENDED_MAX);

        assertTrue(knows(master, id));
        assertEquals(Master.ENDED_MAX + 1, master.views().size());
    }

    /// A cluster in which anything is lost at any time.
    private static final class World {
        private final Random random;
        private final Map<String, JobRecord> stored = new TreeMap<>();
        private final List<MasterEffect.Start> starting = new ArrayList<>();
        private final Map<DriverId, Integer> drivers = new HashMap<>();
        private final Map<DriverId, Integer> results = new HashMap<>();
        private Instant now = BEGIN;
        private Master master = new Master(List.of(), BEGIN);

        World(long seed) {
            random = new Random(seed);
        }

        MasterAnswer ask(MasterRequest request) {
            MasterAnswer answer = master.on(request, now);
            if (random.nextInt(10) == 0) {
                answer = master.on(request, now); // the first answer was lost
            }
            for (MasterEffect effect : master.effects()) {
                save(List.of(effect), stored);
                if (effect instanceof MasterEffect.Start start) {
                    starting.add(start);
                }
            }
            return answer;
        }

        void step() {
            now = now.plusMillis(random.nextInt(1500));
            if (random.nextInt(25) == 0) {
                master = new Master(stored.values(), now);
            }
            Set<NodeId> left = random.nextInt(10) == 0 ? Set.of(node(random.nextInt(4))) : Set.of();
            drivers.values().removeIf(node -> left.contains(node(node)));
            master.tick(now, left, (_, _) -> true);
            ask(new MasterRequest.Workers());
            for (MasterEffect.Start start : List.copyOf(starting)) {
                starting.remove(start);
                if (random.nextInt(8) != 0) {
                    drivers.put(start.driver(), random.nextInt(4));
                }
            }
            for (Map.Entry<DriverId, Integer> driver : List.copyOf(drivers.entrySet())) {
                if (random.nextInt(4) != 0) {
                    DriverOrder order = order(ask(report(driver.getKey(), driver.getValue(), List.of())));
                    boolean ends = random.nextInt(6) == 0;
                    if (order == DriverOrder.STOP || ends) {
                        drivers.remove(driver.getKey());
                    }
                    if (order != DriverOrder.STOP && ends) {
                        results.merge(driver.getKey(), 1, Integer::sum);
                        ask(new MasterRequest.Ended(driver.getKey(), RESULT));
                    }
                }
            }
        }
    }

    @Test
    void everyJobEndsWhateverIsLost() {
        for (long seed = 0; seed < 100; seed++) {
            World world = new World(seed);
            List<String> jobs = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                jobs.add(views(world.ask(new MasterRequest.Submit("0000000" + i, PlainJob.of("ranks"))))
                        .getFirst()
                        .id());
            }
            for (int i = 0; i < 400; i++) {
                world.step();
            }
            for (String job : jobs) {
                JobView status = views(world.ask(new MasterRequest.Jobs(job))).getFirst();
                assertEquals(JobState.DONE, status.state(), "seed " + seed + ": " + status);
                assertEquals(RESULT, status.end().orElseThrow());
            }
            assertEquals(Map.of(), world.drivers, "seed " + seed + ": nobody drives on");
        }
    }

    @Test
    void aMasterWithoutRecordsLearnsOfJobsFromTheirDrivers() {
        Master empty = new Master(List.of(), BEGIN);
        DriverId driver = new DriverId("ranks-00000001", 4);
        assertEquals(DriverOrder.GO, order(empty.on(report(driver, 1, List.of(node(1))), BEGIN)));
        JobView status = views(empty.on(new MasterRequest.Jobs("ranks"), BEGIN)).getFirst();
        assertEquals(4, status.attempt());
        empty.on(new MasterRequest.Register(node(1), 1), BEGIN);
        assertEquals(
                new MasterAnswer.Workers(List.of(new NodeSlots(node(1), 1, 1, List.of("ranks-00000001")))),
                empty.on(new MasterRequest.Workers(), BEGIN),
                "its workers' slots are taken");
    }

    /// It has no records, but the driver lives: it is not told to stop, and its end is not lost.
    @Test
    void aMasterWithoutRecordsHasDriversTellFirst() {
        Master empty = new Master(List.of(), BEGIN);
        DriverId driver = new DriverId("ranks-00000001", 1);
        MasterRequest wanted = new MasterRequest.Allocate(driver, 1, 1, 1, List.of(node(1)), false);
        MasterRequest ended = new MasterRequest.Ended(driver, RESULT);
        empty.on(new MasterRequest.Register(node(1), 1), BEGIN);
        assertEquals(new MasterAnswer.Slots(List.of(), 1), empty.on(wanted, BEGIN));
        assertEquals(DriverOrder.GO, order(empty.on(ended, BEGIN)), "tell me first");
        assertEquals(DriverOrder.GO, order(empty.on(report(driver, 1, List.of()), BEGIN)));
        assertEquals(new MasterAnswer.Slots(List.of(node(1)), 1), empty.on(wanted, BEGIN));
        assertEquals(DriverOrder.STOP, order(empty.on(ended, BEGIN)));
        assertEquals(JobState.DONE, only(empty).state());
    }

    @Test
    void aSubmissionThatIsRepeatedToAMasterWithoutRecordsStartsNoSecondDriver() {
        Master successor = new Master(List.of(), BEGIN);
        successor.learnFromDrivers(BEGIN);
        MasterRequest again = new MasterRequest.Submit("00000001", PlainJob.of("ranks"));

        assertInstanceOf(MasterAnswer.Elsewhere.class, successor.on(again, BEGIN));
        successor.on(report(new DriverId("ranks-00000001", 1), 1, List.of()), BEGIN);
        assertEquals(1, views(successor.on(again, BEGIN)).getFirst().attempt());
        assertEquals(List.of(), starts(successor));

        successor.on(new MasterRequest.Submit("00000002", PlainJob.of("ranks")), BEGIN.plus(Master.LEARNING));
        assertEquals(1, starts(successor).size());
    }

    private static JobView only(Master master) {
        return views(master.on(new MasterRequest.Jobs("ranks"), BEGIN)).getFirst();
    }

    @Test
    void aJobIsAdoptedInTheStateThatItIsIn() {
        Map<DriverOrder, JobState> states = Map.of(
                DriverOrder.GO,
                JobState.RUNNING,
                DriverOrder.PAUSE,
                JobState.PAUSED,
                DriverOrder.CANCEL,
                JobState.CANCELLING);
        states.forEach((order, state) -> {
            Master empty = new Master(List.of(), BEGIN);
            DriverId driver = new DriverId("ranks-00000001", 3);
            assertEquals(order, order(empty.on(report(driver, 0, List.of(node(1)), order), BEGIN)));
            assertEquals(state, only(empty).state());
        });
    }

    /// A node that was lost, or a network that was, is there again with the job's next driver.
    @Test
    void aDriverThatTellsFromALostNodeLives() {
        Master master = new Master(List.of(), BEGIN);
        String id = submit(master, "00000001").id();
        master.on(report(new DriverId(id, 1), 1, List.of()), BEGIN);
        master.tick(BEGIN, Set.of(node(1)), (_, _) -> true);
        assertEquals(2, starts(master).getLast().driver().attempt());
        master.on(report(new DriverId(id, 2), 1, List.of()), BEGIN);
        master.tick(BEGIN.plusMillis(1), Set.of(), (_, _) -> true);
        assertEquals(List.of(), starts(master));
        master.tick(BEGIN.plusMillis(2), Set.of(node(1)), (_, _) -> true);
        assertEquals(3, starts(master).getFirst().driver().attempt(), "it can be lost again");
    }

    @Test
    void oldNewsGiveNoSlots() {
        Master master = new Master(List.of(), BEGIN);
        DriverId one = new DriverId(submit(master, "00000001").id(), 1);
        DriverId two = new DriverId(submit(master, "00000002").id(), 1);
        master.on(new MasterRequest.Register(node(1), 1), BEGIN);
        master.on(new MasterRequest.Register(node(2), 1), BEGIN);
        List<NodeId> both = List.of(node(1), node(2));
        assertEquals(
                new MasterAnswer.Slots(List.of(node(1)), 1),
                master.on(new MasterRequest.Allocate(one, 0, 1, 1, List.of(node(1)), false), BEGIN));
        assertEquals(
                new MasterAnswer.Slots(List.of(node(2)), 1),
                master.on(new MasterRequest.Allocate(one, 1, 1, 1, List.of(node(2)), false), BEGIN));
        master.on(report(one, 0, List.of(node(1)), DriverOrder.GO), BEGIN);
        master.on(report(one, 1, List.of(), DriverOrder.GO), BEGIN);
        assertEquals(
                new MasterAnswer.Slots(List.of(node(1)), 2),
                master.on(new MasterRequest.Allocate(two, 0, 1, 1, both, false), BEGIN));
        assertEquals(
                new MasterAnswer.Workers(List.of(
                        new NodeSlots(node(1), 1, 1, List.of(two.job())),
                        new NodeSlots(node(2), 1, 1, List.of(one.job())))),
                master.on(new MasterRequest.Workers(), BEGIN));
    }

    /// Jobs that wait keep nothing: what one of them had before may be what another one waits for.
    @Test
    void whoWaitsForSlotsHasNone() {
        Master master = new Master(List.of(), BEGIN);
        DriverId one = new DriverId(submit(master, "00000001").id(), 1);
        DriverId two = new DriverId(submit(master, "00000002").id(), 1);
        master.on(new MasterRequest.Register(node(1), 1), BEGIN);
        master.on(new MasterRequest.Register(node(2), 1), BEGIN);
        List<NodeId> both = List.of(node(1), node(2));
        master.on(new MasterRequest.Allocate(one, 0, 1, 1, both, false), BEGIN);
        master.on(new MasterRequest.Allocate(two, 0, 1, 1, both, false), BEGIN);
        MasterRequest.Allocate all = new MasterRequest.Allocate(one, 1, 2, 1, both, false);
        assertEquals(new MasterAnswer.Slots(List.of(), 2), master.on(all, BEGIN));
        master.on(report(one, 0, List.of(node(1)), DriverOrder.GO), BEGIN);
        assertEquals(
                new MasterAnswer.Slots(both, 2),
                master.on(new MasterRequest.Allocate(two, 1, 2, 1, both, false), BEGIN));
    }

    @Test
    void numbersOfDriversGoOnWhenAJobIsResumed() {
        Master master = new Master(List.of(), BEGIN);
        String id = submit(master, "00000001").id();
        Instant now = BEGIN;
        for (int i = 0; i < Master.ATTEMPTS_MAX; i++) {
            now = now.plus(Master.DRIVER_SILENCE).plusMillis(1);
            master.tick(now, Set.of(), (_, _) -> true);
        }
        assertEquals(JobState.FAILED, only(master).state());
        starts(master);
        master.on(new MasterRequest.Change(id, JobChange.RESUME), now);
        int next = Master.ATTEMPTS_MAX + 1;
        assertEquals(new DriverId(id, next), starts(master).getFirst().driver());
        assertEquals(
                DriverOrder.STOP,
                order(master.on(report(new DriverId(id, Master.ATTEMPTS_MAX), 1, List.of()), now)),
                "one that was lost is not taken for a later one");
        for (int i = 1; i < Master.ATTEMPTS_MAX; i++) {
            now = now.plus(Master.DRIVER_SILENCE).plusMillis(1);
            master.tick(now, Set.of(), (_, _) -> true);
        }
        assertEquals(JobState.RUNNING, only(master).state(), "it has as many again");
    }

    /// A node without this library never registers.
    @Test
    void nodesThatDoNotRegisterAreNotWaitedForLong() {
        Master master = new Master(List.of(), BEGIN);
        DriverId driver = new DriverId(submit(master, "00000001").id(), 1);
        List<NodeId> both = List.of(node(1), node(2));
        master.present(both, BEGIN);
        master.on(new MasterRequest.Register(node(1), 1), BEGIN);
        MasterRequest wanted = new MasterRequest.Allocate(driver, 0, 2, 1, both, true);
        assertEquals(new MasterAnswer.Slots(List.of(), 1), master.on(wanted, BEGIN));
        Instant later = BEGIN.plus(MasterNodes.REGISTRATION);
        assertEquals(new MasterAnswer.Slots(List.of(node(1)), 1), master.on(wanted, later));
    }
}
