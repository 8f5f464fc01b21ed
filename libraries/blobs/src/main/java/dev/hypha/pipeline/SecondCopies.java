package dev.hypha.pipeline;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.kept.PipelineFunctionsCalls;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.OnceLog;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/// Stores a second copy of the values that cannot be made again, and of those that would take many steps. The pipeline
/// then forgets those steps, so that a long loop needs no more memory than a short one.
final class SecondCopies {
    /// A loss repeats at most so many steps.
    static final int DEPTH_MAX = 8;

    private static final int COPIES_PER_WORKER = 2;

    private final NodeBridge node;
    private final Workers workers;
    private final Holders holders;
    private final OnceLog warnings = new OnceLog(Pipeline.class);

    private record Copy(Value value, NodeId target, JoinHandle<Void> handle) {}

    SecondCopies(NodeBridge node, Holders holders) {
        this.node = node;
        this.workers = new Workers(node);
        this.holders = holders;
    }

    /// Makes the copies that are missing, and waits for them.
    void make() throws InterruptedException {
        long now = System.nanoTime();
        List<Value> wanted = holders.values().stream()
                .filter(each -> now - each.copyNotBeforeNanos >= 0)
                .filter(each -> each.isStored && (each.recipe == null || each.isUnique() || each.depth >= DEPTH_MAX))
                .toList();
        if (wanted.isEmpty()) {
            return;
        }
        List<NodeId> others = holders.activeWorkers().stream().map(NodeInfo::id).toList();
        Queue<Copy> running = new ArrayDeque<>();
        int turn = 0;
        for (Value each : wanted) {
            List<NodeId> targets = others.stream()
                    .filter(worker -> !each.location.holders().contains(worker))
                    .toList();
            if (isSafe(each)) {
                each.forgetRecipe();
            } else if (!targets.isEmpty()) {
                NodeId target = targets.get(turn++ % targets.size());
                running.add(new Copy(each, target, workers.ask(target, PipelineFunctionsCalls.copy(each.key()))));
            } else if (each.isUnique()) {
                warn(each, "there is no other worker");
            }
            if (running.size() >= COPIES_PER_WORKER * others.size() && !running.isEmpty()) {
                await(running.remove());
            }
        }
        while (!running.isEmpty()) {
            await(running.remove());
        }
    }

    /// A node of the program's own runtime is lost only with the program.
    private boolean isSafe(Value value) {
        return value.location.holders().size() > 1
                || node.group().stream()
                        .anyMatch(each -> value.location
                                .holders()
                                .contains(each.runtime().self().id()));
    }

    private void await(Copy copy) throws InterruptedException {
        Value value = copy.value;
        if (copy.handle.outcome() instanceof Outcome.Failed<Void>(var _, var failure)) {
            warn(value, failure.message());
            value.copyNotBeforeNanos = System.nanoTime() + value.copyPause.toNanos();
            value.copyPause = value.copyPause.multipliedBy(2).plusSeconds(1);
        } else {
            value.foundAt(Stream.concat(value.location.holders().stream(), Stream.of(copy.target))
                    .toList());
            value.forgetRecipe();
        }
    }

    private void warn(Value value, String reason) {
        warnings.warn(
                Boolean.toString(value.isUnique()),
                "HYP-PIPE-002 a result of " + value.title + " has no second copy, so the loss of "
                        + value.location.holders().getFirst()
                        + (value.isUnique() || value.recipe == null
                                ? " would end the pipeline: "
                                : " would repeat " + value.depth + " steps or more: ")
                        + reason);
    }
}
