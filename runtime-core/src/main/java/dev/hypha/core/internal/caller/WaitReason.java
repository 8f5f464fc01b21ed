package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
/// Why a spawned call waits on its caller, and what ends the wait. Afterwards the call is placed again.

public sealed interface WaitReason {
    /// The call waits for nothing but the thread that places it.
    WaitReason READY = new Ready();

    /// See [WaitReason#READY].
    record Ready() implements WaitReason {}

    /// The rate of the call's scope has to let an attempt through.
    record Rate(StartRate rate, int attempt) implements WaitReason {}

    /// The retry policy pauses before the next attempt.
    record Retry(long pauseNanos) implements WaitReason {}

    /// The call may be the reason why nodes fail, and each node has another such call.
    record OtherSuspects() implements WaitReason {}

    /// A node that may run the call is expected to connect, or to return.
    ///
    /// @param view the number of the view that lacks it; any later view ends the wait
    record ExpectedNode(long view, long timeoutNanos) implements WaitReason {}

    /// No node may run the call and none is expected, but the retry policy has time left.
    ///
    /// @param why how the call would fail otherwise
    /// @param view the number of the view that lacks a worker; any later view ends the wait
    /// @param sinceNanos by `System.nanoTime()`
    record NewWorker(Failure why, long view, long sinceNanos, long timeoutNanos) implements WaitReason {}

    /// The call's node drains or was lost, and no other one has accepted it. All are asked again after a pause,
    /// because that node may be back already, and then no new view follows.
    record Successor(long pauseNanos) implements WaitReason {}

    /// A node will accept the call when it has the memory for its arguments, its unit, room for its key, or a child
    /// process.
    record Capacity(long pauseNanos) implements WaitReason {}
}
