package dev.hypha.core.internal.caller;

import dev.hypha.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which nodes a caller skips for one function. It has no clock and no lock: the caller supplies both.
///
/// A node that fails calls at once is always the least loaded, and would get all of them. But a row of failures may
/// as well come from a row of bad inputs, so there are two steps:
///
/// 1. After [#FAILURES_IN_ROW] failures the node is *skipped*, except for one trial call after each pause. If the
///    inputs are bad, the other nodes now fail too, and everything is forgotten.
/// 2. It is *avoided*, which is reported, when its failed calls have succeeded elsewhere, or when more trials have
///    failed than the failures of other nodes can explain.
///
/// One success on the node ends both. A node that cannot start a program needs only one failure for each step.
public final class FunctionHealth {
    static final int FAILURES_IN_ROW = 3;
    static final long PAUSE_FIRST_MILLIS = 100;
    static final long PAUSE_MAX_MILLIS = 10_000;
    /// A node is avoided when its failed trials would be less likely than this on a sound node.
    private static final double CHANCE_MAX = 0.001;
    /// Failures are forgotten after this time without another one.
    static final long MEMORY_MILLIS = 300_000;

    private final Map<NodeId, Failing> failing = new HashMap<>();

    /// A node whose last calls have failed.
    private static final class Failing {
        int inRow;
        String lastFailure = "";
        long lastMillis;
        /// The number of the call with which the skipping began. Earlier calls say nothing about today's inputs.
        long sinceSequence;

        long pauseMillis = PAUSE_FIRST_MILLIS;
        long nextTrialMillis;
        boolean onTrial;
        int failedTrials;
        int succeededOnRetry;
        long succeededElsewhere;
        long failedElsewhere;
        boolean lacksProgram;
        boolean avoided;

        /// Whether calls have failed on all other nodes since its own last failure. Then any call may be its trial.
        boolean isLastResort;

        boolean isSkipped() {
            return inRow >= FAILURES_IN_ROW || lacksProgram;
        }

        void judge() {
            double failureRate = (failedElsewhere + 1.0) / (failedElsewhere + succeededElsewhere + 2.0);
            avoided |= lacksProgram && (succeededOnRetry > 0 || (inRow >= FAILURES_IN_ROW && succeededElsewhere > 0));
            avoided |= isSkipped()
                    && succeededElsewhere + succeededOnRetry >= FAILURES_IN_ROW
                    && Math.pow(failureRate, failedTrials + succeededOnRetry) < CHANCE_MAX;
        }

        /// Whether a call there would almost certainly fail.
        boolean isBroken() {
            return avoided || (lacksProgram && inRow >= FAILURES_IN_ROW);
        }

        String describe() {
            return (inRow == 1
                            ? "its last call of the function has"
                            : "its last " + inRow + " calls of the function have")
                    + " failed"
                    + (avoided ? ", while calls succeed on other nodes" : "") + "; the last one: " + lastFailure;
        }
    }

    /// Records a failed attempt.
    ///
    /// @param others the other nodes that could have run it
    public void failed(NodeId node, long sequence, String failure, Collection<NodeId> others, long nowMillis) {
        Failing there = failing.computeIfAbsent(node, _ -> new Failing());
        if (!there.isSkipped()) {
            failing.values().stream()
                    .filter(each -> each.isSkipped() && sequence > each.sinceSequence)
                    .forEach(each -> each.failedElsewhere++);
        }
        there.inRow++;
        there.lastFailure = failure;
        there.lastMillis = nowMillis;
        there.isLastResort = false;
        if (there.inRow == FAILURES_IN_ROW) {
            there.sinceSequence = sequence;
            there.nextTrialMillis = nowMillis + there.pauseMillis;
        } else if (there.onTrial) {
            there.onTrial = false;
            there.failedTrials++;
            there.pauseMillis = Math.min(2 * there.pauseMillis, PAUSE_MAX_MILLIS);
            there.nextTrialMillis = nowMillis + there.pauseMillis;
        }
        there.judge();
        if (there.isSkipped() && others.stream().allMatch(failing::containsKey)) {
            // It fails everywhere. What is proven stays, or a few bad inputs would clear a broken node.
            failing.values().removeIf(each -> !each.avoided);
            failing.values().forEach(each -> each.isLastResort = true);
        }
    }

    /// Adds to [#failed] that the node could not start a program.
    public void lacksProgram(NodeId node, long sequence, long nowMillis) {
        @Nullable Failing there = failing.get(node);
        if (there == null) {
            return; // it fails everywhere
        }
        if (!there.isSkipped()) {
            there.sinceSequence = sequence;
            there.nextTrialMillis = nowMillis + there.pauseMillis;
        }
        there.lacksProgram = true;
    }

    /// Records a successful attempt.
    ///
    /// @param failedAt the nodes on which earlier attempts of the same call have failed
    public void succeeded(NodeId node, long sequence, Set<NodeId> failedAt) {
        failing.remove(node);
        failing.forEach((other, each) -> {
            boolean isRetry = failedAt.contains(other);
            if (isRetry) {
                each.succeededOnRetry++;
            }
            if (isRetry || (each.isSkipped() && sequence > each.sinceSequence)) {
                each.succeededElsewhere++;
            }
            each.judge();
        });
    }

    /// The nodes that should get no call now.
    ///
    /// @param mayRepeat whether the call can run again if it fails. Any other call is the trial of an avoided node
    ///     only if the function fails on all nodes
    public Set<NodeId> skipped(long nowMillis, boolean mayRepeat) {
        Set<NodeId> skipped = new HashSet<>();
        failing.forEach((node, each) -> {
            if (each.isSkipped()
                    && (nowMillis - each.nextTrialMillis < 0
                            || (each.isBroken() && !mayRepeat && !each.isLastResort))) {
                skipped.add(node);
            }
        });
        return skipped;
    }

    /// Whether a node is skipped, also if its next trial is due.
    public boolean isFailing(NodeId node) {
        @Nullable Failing there = failing.get(node);
        return there != null && there.isSkipped();
    }

    /// Records that a call goes to a node. If the node is skipped, this is its trial.
    public void placed(NodeId node, long nowMillis) {
        @Nullable Failing there = failing.get(node);
        if (there != null && there.isSkipped() && nowMillis - there.nextTrialMillis >= 0) {
            there.onTrial = true;
            there.nextTrialMillis = nowMillis + there.pauseMillis;
        }
    }

    /// The avoided nodes, with the reasons.
    public Map<NodeId, String> avoided() {
        Map<NodeId, String> avoided = new HashMap<>();
        failing.forEach((node, each) -> {
            if (each.avoided) {
                avoided.put(node, each.describe());
            }
        });
        return avoided;
    }

    /// Why a node gets fewer calls, if it does, as the end of a sentence about the node.
    public Optional<String> reason(NodeId node) {
        return Optional.ofNullable(failing.get(node))
                .filter(Failing::isSkipped)
                .map(each -> (each.avoided ? "is avoided" : "is skipped for a moment") + ", as " + each.describe());
    }

    public void forget(NodeId node) {
        failing.remove(node);
    }

    /// Forgets old failures.
    ///
    /// @return whether none is left
    public boolean expire(long nowMillis) {
        failing.values().removeIf(each -> nowMillis - each.lastMillis > MEMORY_MILLIS);
        return failing.isEmpty();
    }
}
