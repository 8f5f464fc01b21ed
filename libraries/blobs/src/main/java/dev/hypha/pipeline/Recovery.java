package dev.hypha.pipeline;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Holds back the tasks of a step whose inputs are missing, and adds the tasks that make those again.
final class Recovery {
    private static final Logger LOG = NodeLog.of(Pipeline.class);
    private static final int LINES_PER_LOSS = 5;
    private static final int SPAWNS_MAX = 20;

    /// As for any call.
    private static final int LOST_RUNS_MAX = 3;

    /// Workers that have just started may not be connected yet. The pause doubles, so they have about 4 s.
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    private static final int PAUSES_MAX = 4;

    private final Holders holders;
    private final Locality.Moves moves;
    private final Deque<Task> ready = new ArrayDeque<>();

    /// For each recipe that runs again, the tasks that wait for it.
    private final Map<Recipe, List<Task>> waiting = new HashMap<>();

    private final Set<Recipe> open;

    private int held;
    private int pauses;
    private int repeated;
    private int lines;

    /// @param open gets the recipes that run again, until they have
    Recovery(Holders holders, Locality.Moves moves, Set<Recipe> open) {
        this.open = open;
        this.holders = holders;
        this.moves = moves;
    }

    /// The number of tasks that wait for values.
    int held() {
        return held;
    }

    void add(Task task) {
        ready.add(task);
    }

    /// Takes a task whose inputs are all stored.
    Optional<Task> poll() throws InterruptedException {
        while (!ready.isEmpty()) {
            Task task = ready.remove();
            @Nullable Recipe awaited = null;
            if (task.recipe != null) {
                for (Value each :
                        task.recipe.inputs().filter(it -> !it.isStored).toList()) {
                    awaited = restore(each).orElse(awaited);
                }
            }
            if (awaited == null) {
                return Optional.of(task);
            }
            waiting.computeIfAbsent(awaited, _ -> new ArrayList<>()).add(task);
            held++;
        }
        return Optional.empty();
    }

    /// Gets a value back that is not stored.
    ///
    /// @return the recipe that runs for that; empty if the value is there again
    /// @throws PipelineException if it is lost for good
    Optional<Recipe> restore(Value value) throws InterruptedException {
        @Nullable Recipe recipe = value.recipe;
        if (recipe == null) {
            holders.awaitReturn(value);
            if (!value.isStored) {
                throw new PipelineException("HYP-PIPE-003 a result of " + value.title + " was lost with "
                        + holdersOf(value) + ", and cannot be made again, because "
                        + (value.isUnique()
                                ? "it is of Kept.twice"
                                : "the pipeline keeps only the last " + SecondCopies.DEPTH_MAX + " steps")
                        + "; run the job again. To survive the loss of all its workers, save its state to files");
            }
            return Optional.empty();
        }
        if (waiting.putIfAbsent(recipe, new ArrayList<>()) == null) {
            ready.add(Task.repeating(recipe));
            open.add(recipe);
            repeated++;
            if (holders.values().contains(value) && lines++ < LINES_PER_LOSS) { // else it was only dropped
                LOG.warn(
                        "HYP-PIPE-001 a result of {} was lost with {}, so that call runs again",
                        value.title,
                        holdersOf(value));
            }
        }
        return Optional.of(recipe);
    }

    private static String holdersOf(Value value) {
        return value.location.holders().stream().map(NodeId::name).collect(Collectors.joining(" and "));
    }

    /// Lets the tasks go on that have waited for a recipe.
    void restored(Recipe recipe) {
        List<Task> freed = Objects.requireNonNullElse(waiting.remove(recipe), List.of());
        open.remove(recipe);
        held -= freed.size();
        ready.addAll(freed);
    }

    void succeeded() {
        pauses = 0;
    }

    /// Lets a task run again that has not got an input.
    ///
    /// @return its failure instead, if nothing of this pipeline was missing, or it has been tried often enough
    /// @throws PipelineException if workers cannot reach each other
    Optional<Failure> repeat(Task task, Recipe recipe, Failure.Threw failure) throws InterruptedException {
        if (task.counts == holders.counts()) {
            holders.count();
            lines = 0;
            if (recipe.inputs().allMatch(each -> each.isStored)) {
                if (recipe.hasForeignInputs()) {
                    return Optional.of(failure);
                }
                pauseForNetwork(recipe, failure);
            }
        }
        task.lostRuns += task.call.hasRetries() ? 0 : failure.thrown().attempt() - 1;
        if (task.lostRuns >= LOST_RUNS_MAX || task.spawns >= SPAWNS_MAX) {
            String why = (task.lostRuns >= LOST_RUNS_MAX
                            ? task.lostRuns + " workers were lost while they ran it, and it may be the cause"
                            : "its inputs were lost " + task.spawns + " times before it could end")
                    + "; look at the logs of those workers, or make the calls smaller";
            return Optional.of(new Failure.Incompatible("HYP-PIPE-003", "it is not tried again: " + why, true));
        }
        ready.add(task);
        return Optional.empty();
    }

    /// The values are there, so their reader cannot reach them. The first time, it may have asked a lost worker for a
    /// value that another one has too.
    private void pauseForNetwork(Recipe recipe, Failure.Threw failure) throws InterruptedException {
        if (pauses > PAUSES_MAX) {
            throw new PipelineException("HYP-PIPE-004 " + recipe.title() + " cannot read its input, although the"
                    + " worker that has it answers the program ("
                    + failure.thrown().message() + "). Buckets, and"
                    + " calls with values of several workers, need workers that reach each other; open their ports to"
                    + " each other, or use one worker");
        } else if (pauses > 0) {
            moves.suspend();
            Thread.sleep(FIRST_PAUSE.multipliedBy(1L << (pauses - 1)));
        }
        pauses++;
    }

    void endStep() {
        if (repeated > 1) {
            LOG.warn("HYP-PIPE-001 {} calls of earlier steps have run again for lost values", repeated);
        }
    }
}
