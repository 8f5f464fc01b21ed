package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.internal.TaskInput.Verb;
import dev.hypha.rollout.internal.TaskInput.Work;
import dev.hypha.rollout.spi.Stage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Random plans under random orders, failures, stalled stores and killed drivers, with the machine and the schedule
/// alone. Each step has one effect, and restoring it removes that effect.
final class RolloutSimulation {
    static final int PLANS = 5;

    private static final Map<RolloutState, Set<RolloutState>> ALLOWED = Map.of(
            RolloutState.FAILED, Set.of(RolloutState.QUEUED, RolloutState.CANCELLED, RolloutState.ROLLBACK_QUEUED),
            RolloutState.PAUSED,
                    Set.of(
                            RolloutState.QUEUED,
                            RolloutState.RUNNING,
                            RolloutState.CANCELLED,
                            RolloutState.ROLLBACK_QUEUED),
            RolloutState.COMPLETED, Set.of(RolloutState.ROLLBACK_QUEUED),
            RolloutState.ROLLED_BACK, Set.of());

    private final Random random;
    private final Set<String> tried;
    private final Map<String, Versioned<PlanRecord>> plans = new LinkedHashMap<>();
    private final Map<String, Versioned<TaskRecord>> tasks = new LinkedHashMap<>();
    private final Map<String, NavigableSet<Integer>> effects = new HashMap<>();
    private final Set<String> finished = new HashSet<>();
    private Schedule schedule = new Schedule();
    private long revision;
    private long token = 1;

    /// Creates a run that adds each pair of state and order to `tried`.
    RolloutSimulation(long seed, Set<String> tried) {
        this.random = new Random(seed);
        this.tried = tried;
    }

    void run() {
        for (int round = 0; round < 150 || plans.size() < PLANS; round++) {
            int dice = random.nextInt(20);
            if (plans.isEmpty() || (dice < 2 && plans.size() < PLANS)) {
                submit();
            } else if (dice < 6) {
                order(any(all(_ -> true)), any(List.of(Verb.values())));
            } else if (dice == 6) {
                killDriver();
            } else if (dice == 7) {
                apply(any(all(_ -> true)), new TaskInput.Stalled());
            } else {
                boolean unusedMoved = advance(true);
            }
        }
        settle(Verb.RESUME);
        settle(Verb.RETRY);
        settle(Verb.ROLLBACK);
        settle(Verb.ROLLBACK);
        assertEquals(
                List.of(),
                all(task -> task.state() != RolloutState.ROLLED_BACK && task.state() != RolloutState.CANCELLED));
        assertTrue(effects.values().stream().allMatch(Set::isEmpty), effects::toString);
    }

    private void settle(Verb verb) {
        all(_ -> true).reversed().forEach(task -> order(task, verb));
        for (int round = 0; advance(false); round++) {
            assertTrue(round < 10_000, "it never ends");
        }
        assertTrue(schedule.plans().stream().noneMatch(plan -> plan.isActive() || plan.holdsLocks()), "a deadlock");
    }

    private void submit() {
        String id = "p" + plans.size();
        boolean shared = random.nextBoolean();
        List<Stage> stages = IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> new Stage("s" + i, Collections.nCopies(1 + random.nextInt(2), Map.of()), Map.of()))
                .toList();
        List<String> tenants = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f"));
        Collections.shuffle(tenants, random);
        int wave = 1;
        for (String tenant : tenants.subList(0, 1 + random.nextInt(4))) {
            wave += random.nextInt(2);
            store(TaskMachine.create(
                            new TaskRecord.Assignment(
                                    id,
                                    tenant,
                                    tenants.indexOf(tenant),
                                    wave,
                                    Map.of(),
                                    Stream.concat(Stream.of(tenant), someLocks().stream())
                                            .toList()),
                            stages,
                            Instant.EPOCH)
                    .next());
        }
        plans.put(
                id,
                new Versioned<>(
                        new PlanRecord(
                                id,
                                id,
                                Instant.EPOCH,
                                shared ? "shared" : id,
                                shared ? 2 : 1 + random.nextInt(3),
                                someLocks(),
                                Map.of(),
                                stages,
                                0),
                        ++revision));
        schedule.addPlan(plans.get(id));
    }

    private List<String> someLocks() {
        return Stream.of("x", "y").filter(_ -> random.nextInt(5) == 0).toList();
    }

    private void order(TaskRecord task, Verb verb) {
        tried.add(task.state() + " " + verb);
        TaskInput.Order order = new TaskInput.Order(verb, random.nextBoolean(), random.nextBoolean(), "ada");
        if (TaskGuards.refusal(task, verb).isPresent()) {
            assertTrue(assertThrows(RolloutException.class, () -> TaskMachine.on(task, order, Instant.EPOCH))
                    .getMessage()
                    .contains(": it"));
            return;
        } else if (verb == Verb.RETRY && order.afresh()) {
            finished.removeIf(stage -> stage.startsWith(task.id()));
        }
        apply(task, order);
    }

    /// The steps have had their effect, but their results are lost.
    private void killDriver() {
        token++;
        List<Schedule.Admission> before = schedule.admissions(100, Instant.EPOCH);
        schedule = new Schedule();
        plans.values().forEach(schedule::addPlan);
        tasks.values().forEach(schedule::put);
        assertEquals(Set.copyOf(before), Set.copyOf(schedule.admissions(100, Instant.EPOCH)));
        for (TaskRecord task : all(TaskRecord::runs)) {
            perform(task, TaskMachine.due(task).orElseThrow());
            TaskRecord next = apply(task, new TaskInput.Adopt("node", token));
            assertTrue(
                    task.wish().equals(Optional.of(Verb.CANCEL))
                            ? !next.runs()
                            : TaskMachine.due(next).equals(TaskMachine.due(task)));
        }
    }

    private boolean advance(boolean faults) {
        for (Schedule.Admission each : schedule.admissions(100, Instant.EPOCH)) {
            checkMayStart(each.task().value(), each.slot());
            apply(each.task().value(), new TaskInput.Admit(new TaskRecord.Tenure(each.slot(), "node", token)));
        }
        List<TaskRecord> busy = all(task -> TaskMachine.due(task).isPresent());
        if (!busy.isEmpty()) {
            TaskRecord task = any(busy);
            Work work = TaskMachine.due(task).orElseThrow();
            perform(task, work);
            boolean fails = faults && random.nextInt(10) == 0;
            if (!fails && work.kind() == Work.Kind.FINISH_STAGE) {
                finished.add(task.id() + work.stage());
            }
            TaskInput result = fails ? new TaskInput.Failed(work, "as planned") : TaskInput.Done.of(work);
            TaskRecord next = apply(task, result);
            assertEquals(next, TaskMachine.on(next, result, Instant.EPOCH).next(), "a repeated result");
        }
        return !busy.isEmpty();
    }

    private void perform(TaskRecord task, Work work) {
        NavigableSet<Integer> done = effects.computeIfAbsent(task.id(), _ -> new TreeSet<>());
        int place = 10 * work.stage() + work.step();
        if (work.kind() == Work.Kind.RUN_STEP) {
            assertFalse(finished.contains(task.id() + work.stage()), "a finished stage repeats");
            assertTrue(work.stage() == 0 || finished.contains(task.id() + (work.stage() - 1)), "a stage is skipped");
            done.add(place);
        } else if (work.kind() == Work.Kind.RESTORE_STEP) {
            assertNull(done.higher(place), "a later step is not restored");
            done.remove(place);
        }
    }

    private void checkMayStart(TaskRecord task, TaskRecord.Slot slot) {
        assertTrue(slot.number() < plans.get(task.plan()).value().maxConcurrency());
        for (TaskRecord other : all(each -> !each.equals(task))) {
            boolean sibling = other.plan().equals(task.plan());
            if (other.tenure().isPresent()) {
                assertNotEquals(slot, other.tenure().get().slot());
                assertTrue(Collections.disjoint(locks(task, sibling), locks(other, sibling)), "a lock is held twice");
            }
            int later = other.assignment().wave() - task.assignment().wave();
            assertFalse(
                    sibling
                            && (task.state() == RolloutState.QUEUED
                                    ? later < 0 && other.state() != RolloutState.COMPLETED && !other.isSkipped()
                                    : later > 0 && other.runs()),
                    "waves are out of order");
            if (other.waits()
                    && other.plan().compareTo(task.plan()) < 0
                    && plans.get(other.plan()).value().queue().equals(slot.queue())) {
                assertNotEquals(
                        "waits for a driver",
                        schedule.explain(schedule.plan(other.plan()).orElseThrow(), other, Instant.EPOCH),
                        "a task is passed without a reason");
            }
        }
    }

    private List<String> locks(TaskRecord task, boolean ownOnly) {
        return ownOnly
                ? task.assignment().locks()
                : Stream.concat(task.assignment().locks().stream(), plans.get(task.plan()).value().locks().stream())
                        .toList();
    }

    private TaskRecord apply(TaskRecord task, TaskInput input) {
        TaskMachine.Transition transition = TaskMachine.on(task, input, Instant.ofEpochSecond(revision));
        TaskRecord next = transition.next();
        assertEquals(
                LongStream.rangeClosed(task.sequence() + 1, next.sequence())
                        .boxed()
                        .toList(),
                transition.events().stream().map(RolloutEvent::sequence).toList());
        if (next.state() != task.state()) {
            assertFalse(transition.events().isEmpty());
            assertTrue(ALLOWED.getOrDefault(task.state(), Set.of(next.state())).contains(next.state()));
            assertTrue(task.state().isActive() || input instanceof TaskInput.Order, "it continues without an order");
            assertTrue(
                    !task.runs()
                            || next.state() != RolloutState.PAUSED
                            || finished.contains(task.id() + task.position().stage()),
                    "paused within a stage");
            assertEquals(
                    next.state().isActive() || next.state() == RolloutState.PAUSED,
                    next.times().endedAt().isEmpty());
        }
        store(next);
        return next;
    }

    private void store(TaskRecord task) {
        tasks.put(task.id(), new Versioned<>(task, ++revision));
        schedule.put(tasks.get(task.id()));
    }

    private List<TaskRecord> all(Predicate<TaskRecord> which) {
        return tasks.values().stream().map(Versioned::value).filter(which).toList();
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}
