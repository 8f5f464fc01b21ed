package dev.hypha.rollout.internal;

import dev.hypha.NodeId;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/// The registers of rollouts. A change of a task, its events and its locks are one atomic write.
///
/// The lock of a tenant is a register and has no TTL, because it must outlast drivers and pauses. The write that
/// starts a task creates it, and the write that ends the task deletes it. Slots work the same way.
public final class PlanStore {
    public static final String SPACE = "rollout";
    static final String DRIVER_LOCK = SPACE + "/driver";
    static final String STATE = "state/";
    static final String PLANS = STATE + "plan/";
    static final String TASKS = STATE + "task/";
    static final String EVENTS = "event/";
    static final String PLAN_EVENTS = "plan-event/";
    static final String PHASES = "phase/";
    static final String GOOD = "good/";
    static final String HEARTBEAT = "heartbeat";
    private static final String PROBE = "probe";
    private static final String RESERVED = "reserved-bytes";

    /// For all plans and tasks: half of a space. The events take most of the rest.
    private static final long BYTES_MAX = 24 << 20;

    /// A commit takes 256 KB, and a character up to three bytes.
    private static final int COMMIT_LENGTH = 80_000;

    private static final int VERSIONS_KEPT = 5;

    final Coordination coordination;
    final Registers<Stored> states;
    final Registers<RolloutEvent> events;
    final Registers<PlanEvent> planEvents;
    final Registers<PlanEventWriter.Phase> phases;
    final Registers<GoodVersions> good;
    final Registers<Beat> beats;
    private final Registers<String> locks;

    /// A plan or a task. They share a type, so that one watch reports both in order.
    record Stored(Optional<PlanRecord> plan, Optional<TaskRecord> task) {
        /// The plan, if it is stored under its own id. Its owner is named by the key, so another id would have none.
        Optional<PlanRecord> planAt(String key) {
            return plan.filter(it -> key.equals(PLANS + it.id()));
        }
    }

    /// The versions of a tenant's last completed tasks by plan, the latest last.
    record GoodVersions(Map<String, String> byPlan) {
        Optional<String> latest() {
            return byPlan.values().stream().reduce((_, later) -> later);
        }
    }

    /// A heartbeat with the progress of each running task.
    record Beat(PlanStatus.DriverBeat driver, Map<String, String> progress) {}

    public PlanStore(Coordination coordination) {
        this.coordination = coordination;
        this.states = coordination.registers(SPACE, Stored.class);
        this.events = coordination.registers(SPACE, RolloutEvent.class);
        this.planEvents = coordination.registers(SPACE, PlanEvent.class);
        this.phases = coordination.registers(SPACE, PlanEventWriter.Phase.class);
        this.good = coordination.registers(SPACE, GoodVersions.class);
        this.beats = coordination.registers(SPACE, Beat.class);
        this.locks = coordination.registers(SPACE, String.class);
    }

    public Coordination coordination() {
        return coordination;
    }

    /// The node of the last heartbeat.
    public Optional<NodeId> lastDriver() throws InterruptedException {
        return beats.get(HEARTBEAT).map(beat -> new NodeId(beat.value().driver().node()));
    }

    /// All plans, the latest first.
    public List<PlanSummary> summaries() throws InterruptedException {
        return scheduleOf(states.list(STATE)).plans().reversed().stream()
                .map(PlanTasks::summary)
                .toList();
    }

    public boolean has(String id) throws InterruptedException {
        return states.get(PLANS + id).isPresent();
    }

    /// The ids of the plans with an id or a name. The plan with that id comes first.
    public List<String> idsOf(String idOrName) throws InterruptedException {
        return states.list(PLANS + idOrName).all().values().stream()
                .flatMap(stored -> stored.value().plan().stream())
                .filter(plan -> plan.id().equals(idOrName) || plan.name().equals(idOrName))
                .map(PlanRecord::id)
                .toList();
    }

    /// Whether this program may read the registers of all plans. Coordination records no refusal of this question.
    public boolean isReadable() throws InterruptedException {
        return admits(PROBE);
    }

    /// Whether it may watch them, for which a policy without a version needs no rule.
    public boolean isWatchable() throws InterruptedException {
        return admits(PROBE + "-of-watch");
    }

    private boolean admits(String probe) throws InterruptedException {
        try {
            var _ = locks.get(probe);
            return true;
        } catch (CoordinationException e) {
            if (e.kind() != CoordinationException.Kind.DENIED) {
                throw e;
            }
            return false;
        }
    }

    private static void enter(Schedule schedule, String key, Stored stored, long revision) {
        stored.planAt(key).ifPresent(plan -> schedule.addPlan(new Versioned<>(plan, revision)));
        stored.task().ifPresent(task -> schedule.put(new Versioned<>(task, revision)));
    }

    static Schedule scheduleOf(Change.Reset<Stored> all) {
        Schedule schedule = new Schedule();
        all.all().forEach((key, each) -> enter(schedule, key, each.value(), each.revision()));
        return schedule;
    }

    /// The writes that store a plan's own record, and reserve its room.
    List<Write> adding(PlanRecord plan) throws InterruptedException {
        return List.of(
                reserving(plan.bytes()),
                states.putting(PLANS + plan.id(), new Stored(Optional.of(plan), Optional.empty()), Condition.absent()));
    }

    /// Deletes a plan's own record, and frees its room. The [PlanCleaner] deletes the rest.
    void remove(PlanRecord plan) throws InterruptedException {
        String key = PLANS + plan.id();
        for (var stored = states.get(key); stored.isPresent(); stored = states.get(key)) {
            try {
                coordination.commit(List.of(
                        reserving(-plan.bytes()),
                        states.deleting(key, stored.get().unchanged())));
            } catch (CoordinationException e) {
                if (!isConflict(e)) {
                    throw e;
                }
            }
        }
    }

    private Write reserving(long bytes) throws InterruptedException {
        Registers<Long> numbers = coordination.registers(SPACE, Long.class);
        Optional<Versioned<Long>> before = numbers.get(RESERVED);
        long used = before.map(Versioned::value).orElse(0L);
        if (used + bytes > BYTES_MAX) {
            throw RolloutException.Kind.FULL.because(
                    "the plan needs " + bytes / 1024 + " KB, and earlier plans take " + used / 1024 + " of "
                            + BYTES_MAX / 1024 + " KB; remove some with 'hypha plan forget', or split the plan");
        }
        return numbers.putting(
                RESERVED, used + bytes, before.map(Versioned::unchanged).orElse(Condition.absent()));
    }

    Versioned<PlanRecord> plan(String id) throws InterruptedException {
        return states.get(PLANS + id)
                .filter(stored -> stored.value().planAt(PLANS + id).isPresent())
                .map(PlanStore::planOf)
                .orElseThrow(() -> notOne(id, 0));
    }

    /// The refusal of an id or a name that no plan has, or several.
    public static RolloutException notOne(String idOrName, int found) {
        return RolloutException.Kind.UNKNOWN.because((found == 0 ? "there is no plan '" : "several plans are named '")
                + idOrName + "'; 'hypha plan ls' shows the ids");
    }

    List<Versioned<TaskRecord>> tasks(String plan) throws InterruptedException {
        return states.list(TASKS + plan + "/").all().values().stream()
                .map(PlanStore::taskOf)
                .sorted(Comparator.comparingInt(
                        task -> task.value().assignment().index()))
                .toList();
    }

    Optional<Versioned<TaskRecord>> reload(TaskRecord task) throws InterruptedException {
        return states.get(TASKS + task.id()).map(PlanStore::taskOf);
    }

    private static Versioned<PlanRecord> planOf(Versioned<Stored> stored) {
        return new Versioned<>(stored.value().plan().orElseThrow(), stored.revision());
    }

    private static Versioned<TaskRecord> taskOf(Versioned<Stored> stored) {
        return new Versioned<>(stored.value().task().orElseThrow(), stored.revision());
    }

    /// The writes of a transition. That of the task is last.
    ///
    /// @param held the task's tenure before
    /// @param condition for the task's register
    List<Write> writes(Optional<TaskRecord.Tenure> held, TaskMachine.Transition transition, Condition condition) {
        TaskRecord next = transition.next();
        List<Write> writes = new ArrayList<>();
        if (held.isPresent() != next.tenure().isPresent()) {
            TaskRecord.Slot slot = held.or(next::tenure).orElseThrow().slot();
            Stream.concat(
                            next.assignment().locks().stream().map(lock -> "lock/" + lock),
                            Stream.of("slot/" + slot.queue() + "/" + slot.number()))
                    .forEach(key -> writes.add(
                            held.isPresent()
                                    ? locks.deleting(key, Condition.always())
                                    : locks.putting(key, next.id(), Condition.absent())));
        }
        transition
                .events()
                .forEach(event -> writes.add(events.putting(EVENTS + event.id(), event, Condition.always())));
        writes.add(states.putting(TASKS + next.id(), new Stored(Optional.empty(), Optional.of(next)), condition));
        return writes;
    }

    /// Adds the version of a task that completes, or removes that of one that is rolled back. The task holds the
    /// tenant's lock, so the write needs no condition.
    Write goodVersion(TaskRecord task, String version) throws InterruptedException {
        SequencedMap<String, String> versions = new LinkedHashMap<>(good.get(GOOD + task.tenant())
                .map(each -> each.value().byPlan())
                .orElse(Map.of()));
        versions.remove(task.plan());
        if (task.state() == RolloutState.COMPLETED) {
            versions.put(task.plan(), version);
        }
        if (versions.size() > VERSIONS_KEPT) {
            versions.pollFirstEntry();
        }
        return good.putting(GOOD + task.tenant(), new GoodVersions(versions), Condition.always());
    }

    /// Removes the version of a task whose change is being undone by the rollback of another plan.
    Versioned<GoodVersions> withdrawVersion(TaskRecord task) throws InterruptedException {
        return good.update(GOOD + task.tenant(), before -> {
            Map<String, String> versions =
                    new LinkedHashMap<>(before.map(GoodVersions::byPlan).orElse(Map.of()));
            versions.remove(task.plan());
            return new GoodVersions(versions);
        });
    }

    /// Commits the writes of many items in order, with as many items in each commit as fit.
    ///
    /// @param committed receives each item with the revision of its last write
    <T> void commitEach(List<T> items, Function<T, List<Write>> writer, ObjLongConsumer<T> committed)
            throws InterruptedException {
        List<Write> batch = new ArrayList<>();
        Map<Integer, T> ends = new LinkedHashMap<>();
        int length = 0;
        for (T item : items) {
            List<Write> writes = writer.apply(item);
            int own = writes.stream()
                    .mapToInt(write ->
                            write.key().length() + write.json().orElse("").length())
                    .sum();
            if (length + own > COMMIT_LENGTH) {
                flush(batch, ends, committed);
                length = 0;
            }
            length += own;
            batch.addAll(writes);
            ends.put(batch.size(), item);
        }
        flush(batch, ends, committed);
    }

    private <T> void flush(List<Write> batch, Map<Integer, T> ends, ObjLongConsumer<T> committed)
            throws InterruptedException {
        if (!batch.isEmpty()) {
            // The writes of a commit get consecutive revisions, and it returns the last one.
            long base = coordination.commit(batch) - batch.size();
            ends.forEach((end, item) -> committed.accept(item, base + end));
        }
        batch.clear();
        ends.clear();
    }

    void delete(Collection<String> keys) throws InterruptedException {
        commitEach(List.copyOf(keys), key -> List.of(locks.deleting(key, Condition.always())), (_, _) -> {});
    }

    static boolean isConflict(CoordinationException e) {
        return e.kind() == CoordinationException.Kind.CONFLICT;
    }
}
