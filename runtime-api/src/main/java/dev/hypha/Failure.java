package dev.hypha;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Why a call has no result, as data.
///
/// Every kind has a [#code] that stays the same for ever and a page under `docs/errors/`, and says by
/// [#mayHaveRun] whether the function's effects may have happened.
public sealed interface Failure {
    /// The short stable code, such as `HYP-CALL-001`.
    ///
    /// @return the code
    String code();

    /// What happened, with the offending values and what to do about it.
    ///
    /// @return one line for people
    String message();

    /// Whether the function may have been started.
    ///
    /// @return false only if it certainly was not
    boolean mayHaveRun();

    /// The function threw.
    ///
    /// @param thrown what it threw, as data
    /// @param node where
    record Threw(ThrowableData thrown, NodeId node) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-001";
        }

        @Override
        public String message() {
            String advice = thrown.isOrWasCausedBy(OutOfMemoryError.class.getName())
                            && !thrown.message().contains("maxPerNode")
                    ? "; declare its memory or maxPerNode, or give the node more memory"
                    : "";
            return "the function threw " + thrown.headline() + " on node " + node + advice;
        }

        @Override
        public boolean mayHaveRun() {
            return true;
        }
    }

    /// The deadline passed, or an attempt exceeded its time limit.
    ///
    /// @param phase what the call was doing at that time
    /// @param timeout the timeout of the call
    record TimedOut(Phase phase, Duration timeout) implements Failure {
        /// What a call can be doing when its deadline passes.
        public enum Phase {
            /// It had not reached a node: it waited for a connection, for credit, or after a refusal.
            PLACING,
            /// It waited in a node's queue; it was not run.
            QUEUED,
            /// It was running, or may have been, in this attempt or an earlier one.
            RUNNING
        }

        /// The failure of a call whose deadline has passed while it was retried.
        ///
        /// @param lastFailure how the last attempt before the deadline has ended
        /// @param timeout the time that the call had
        /// @return a failure of the phase `RUNNING`
        public static TimedOut after(Failure lastFailure, Duration timeout) {
            TimedOut timedOut = new TimedOut(Phase.RUNNING, timeout);
            TimeoutDetails.EARLIER_FAILURES.put(timedOut, lastFailure);
            return timedOut;
        }

        /// The failure of an attempt that has exceeded its [time limit][Call#timeLimit(Duration)].
        ///
        /// @param limit the time that the attempt had
        /// @param stack where its function was then, the innermost frame first
        /// @return a failure of the phase `RUNNING`
        public static TimedOut atTimeLimit(Duration limit, List<StackTraceElement> stack) {
            TimedOut timedOut = new TimedOut(Phase.RUNNING, limit);
            TimeoutDetails.STACKS.put(
                    timedOut, stack.stream().limit(ThrowableData.FRAMES_MAX).toList());
            return timedOut;
        }

        /// Whether an attempt has exceeded its time limit. `equals` ignores this.
        ///
        /// @return false if the deadline of the whole call has passed
        public boolean exceededTimeLimit() {
            return TimeoutDetails.STACKS.of(this).isPresent();
        }

        /// Where the function was when it exceeded its time limit. `equals` ignores this.
        ///
        /// @return the frames, the innermost first; none after a deadline
        public List<StackTraceElement> stack() {
            return TimeoutDetails.STACKS.of(this).orElse(List.of());
        }

        /// Why the call was being retried. Only the node that has spawned it knows this, and `equals` ignores it.
        ///
        /// @return the failure of the last attempt that ended before the deadline, if one may have run
        public Optional<Failure> lastFailure() {
            return TimeoutDetails.EARLIER_FAILURES.of(this);
        }

        @Override
        public String code() {
            return "HYP-CALL-002";
        }

        @Override
        public String message() {
            if (exceededTimeLimit()) {
                return "the attempt exceeded its time limit of " + timeout
                        + stack().stream()
                                .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
                                .findFirst()
                                .map(frame -> " at " + frame)
                                .orElse("")
                        + "; raise timeLimit if it needs longer";
            }
            return switch (phase) {
                case PLACING -> "not placed on a node within " + timeout + "; the call did not run";
                case QUEUED -> "still queued on its node after " + timeout + "; the call did not run";
                case RUNNING ->
                    lastFailure()
                            .map(it -> "no result within " + timeout + "; it was being retried after this failure: "
                                    + it.message())
                            .orElse("still running after " + timeout + "; the callee was asked to stop");
            };
        }

        @Override
        public boolean mayHaveRun() {
            return phase == Phase.RUNNING;
        }
    }

    /// The call certainly did not start; it is safe to spawn it again.
    ///
    /// @param reason why, for people
    record NotStarted(String reason) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-003";
        }

        @Override
        public String message() {
            return "not started: " + reason + "; it is safe to spawn the call again";
        }

        @Override
        public boolean mayHaveRun() {
            return false;
        }
    }

    /// The node was lost while the call may have been running there.
    ///
    /// @param node the node that was lost
    record Lost(NodeId node) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-004";
        }

        @Override
        public String message() {
            return "node " + node
                    + " was lost and the call may have run there; it is retried only if its function is idempotent"
                    + " and its RetryPolicy has attempts left";
        }

        @Override
        public boolean mayHaveRun() {
            return true;
        }
    }

    /// No node may run the call.
    ///
    /// @param refusals every known node with the reason why it may not run the call; empty if there is no node
    record Unplaceable(List<NodeRefusal> refusals) implements Failure {
        /// Copies the list.
        public Unplaceable {
            refusals = List.copyOf(refusals);
        }

        @Override
        public String code() {
            return "HYP-PLACE-001";
        }

        @Override
        public String message() {
            if (refusals.isEmpty()) {
                return "no node to run the call: no worker is in view";
            }
            StringBuilder text = new StringBuilder("no node may run the call:");
            for (NodeRefusal refusal : refusals) {
                text.append(' ')
                        .append(refusal.node())
                        .append(": ")
                        .append(refusal.reason())
                        .append(';');
            }
            text.setLength(text.length() - 1);
            return text.toString();
        }

        @Override
        public boolean mayHaveRun() {
            return false;
        }
    }

    /// The callee does not allow this caller to call this function.
    ///
    /// @param node the node that refused
    /// @param reason the rule that denied it, as text
    record Denied(NodeId node, String reason) implements Failure {
        @Override
        public String code() {
            return "HYP-AUTH-001";
        }

        @Override
        public String message() {
            return "node " + node + " denied the call: " + reason;
        }

        @Override
        public boolean mayHaveRun() {
            return false;
        }
    }

    /// Every node that may run the call was full.
    ///
    /// @param node the last node that was asked
    /// @param retryAfter when to try again
    record Rejected(NodeId node, Duration retryAfter) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-005";
        }

        @Override
        public String message() {
            return "node " + node + " is full; try again after " + retryAfter + ", spawn less at once, or add nodes";
        }

        @Override
        public boolean mayHaveRun() {
            return false;
        }
    }

    /// Three nodes were lost, one after the other, while they ran the call, and it made no new checkpoint meanwhile.
    /// It is not tried again, because it may be the cause.
    ///
    /// @param nodes the nodes that were lost, in order
    record Poisoned(List<NodeId> nodes) implements Failure {
        /// Copies the list.
        public Poisoned {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String code() {
            return "HYP-CALL-013";
        }

        @Override
        public String message() {
            return "nodes " + nodes
                    + " were lost one after the other while they ran the call, so it is not retried; find out there"
                    + " why the nodes fail before you spawn it again. With @OwnProcess, a crash fails only its call";
        }

        @Override
        public boolean mayHaveRun() {
            return true;
        }
    }

    /// A node is cut off from the majority, and therefore starts no call that is unsafe to run twice.
    ///
    /// @param node the node that is fenced: the callee, or the caller itself
    /// @param reason why it is fenced, as text
    record Fenced(NodeId node, String reason) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-014";
        }

        @Override
        public String message() {
            return "node " + node + " is fenced (" + reason + ") and starts only idempotent calls;"
                    + " spawn the call again when the cluster has healed";
        }

        @Override
        public boolean mayHaveRun() {
            return false;
        }
    }

    /// A draining node handed the running call back, and no other node has taken it.
    ///
    /// @param node the node that drained
    record Moved(NodeId node) implements Failure {
        @Override
        public String code() {
            return "HYP-CALL-015";
        }

        @Override
        public String message() {
            return "node " + node + " drained and handed the running call back, but no other node took it in time;"
                    + " add a node that may run it, or drain one only when another has joined";
        }

        @Override
        public boolean mayHaveRun() {
            return true;
        }
    }

    /// The call was cancelled, and the callee confirmed that it no longer runs, or never did.
    ///
    /// @param started whether it had started
    /// @param abandoned whether its thread ignored the interrupt past the grace period and was left behind,
    ///     still running
    record Cancelled(boolean started, boolean abandoned) implements Failure {
        @Override
        public String code() {
            return abandoned ? "HYP-CALL-007" : "HYP-CALL-006";
        }

        @Override
        public String message() {
            if (abandoned) {
                return "cancelled, but the function ignored the interrupt and was abandoned while it was still"
                        + " running; make it check TaskContext.current().cancellation(), or give its class @OwnProcess, which kills it";
            }
            return started ? "cancelled while running" : "cancelled before it started";
        }

        @Override
        public boolean mayHaveRun() {
            return started;
        }
    }

    /// While the call was running, its node got a `NoExecute` taint that the call does not tolerate, or the
    /// tolerated time ended. It is tried again elsewhere if its function is `idempotent` and attempts are left.
    ///
    /// @param node the node
    /// @param reason the taint, as text
    record Evicted(NodeId node, String reason) implements Failure {
        @Override
        public String code() {
            return "HYP-PLACE-002";
        }

        @Override
        public String message() {
            return "evicted from node " + node + " while running: " + reason
                    + "; it is retried elsewhere only if its function is idempotent and its RetryPolicy has attempts left";
        }

        @Override
        public boolean mayHaveRun() {
            return true;
        }
    }

    /// A value or a frame could not be encoded or decoded, or the two nodes disagree about the function.
    ///
    /// @param code the stable code of the disagreement
    /// @param message what is incompatible, and what to do about it
    /// @param mayHaveRun whether the function may have run: true if its result could not be sent
    record Incompatible(String code, String message, boolean mayHaveRun) implements Failure {}
}
