package dev.hypha.cluster;

import dev.hypha.spi.internal.NodeLog;
import java.util.List;

/// Initializes the classes that a worker would otherwise first use when a call or a connection fails. That is often
/// when the heap is full, and a class whose initializer fails stays unusable.
///
/// To find them, fill the heap of a worker that runs with `-Xlog:class+init`.
final class FailureClasses {
    /// By name, as most are private to their packages. Each includes its nested classes and tables for `switch`.
    static final List<String> NAMES = List.of(
            "dev.hypha.Failure",
            "dev.hypha.cluster.ClusterControl",
            "dev.hypha.core.Choice",
            "dev.hypha.core.internal.callee.FunctionFrames",
            "dev.hypha.core.IncomingCalls",
            "dev.hypha.core.OrphanedCalls",
            "dev.hypha.core.SentFailures",
            "dev.hypha.core.Stops",
            "dev.hypha.core.TaskEvent",
            "dev.hypha.core.TaskInfo",
            "dev.hypha.core.internal.frames.OutcomeFrame",
            "dev.hypha.core.internal.frames.Verdicts",
            "dev.hypha.core.internal.scheduling.Activity",
            "dev.hypha.core.internal.scheduling.CallTimes",
            "dev.hypha.core.internal.scheduling.ConcurrencyLimit",
            "dev.hypha.core.internal.scheduling.Deadlines",
            "dev.hypha.core.internal.scheduling.Readings",
            "dev.hypha.core.internal.scheduling.RunningLoad",
            "dev.hypha.core.internal.scheduling.Ticket",
            "dev.hypha.core.internal.scheduling.Turns",
            "dev.hypha.core.internal.support.TimeLimit",
            "dev.hypha.membership.ClaimResolver",
            "dev.hypha.membership.Membership",
            "dev.hypha.membership.PacketType",
            "dev.hypha.spi.OutcomeKind",
            "dev.hypha.spi.internal.UnusableClasses",
            "dev.hypha.transport.CloseReason",
            "dev.hypha.transport.TransportException",
            "dev.hypha.transport.internal.BufferPool",
            "dev.hypha.transport.internal.ConnectionUpkeep",
            "dev.hypha.transport.internal.FrameConnection",
            "dev.hypha.transport.internal.Handshake",
            "dev.hypha.transport.internal.Outbox",
            "dev.hypha.transport.internal.PooledBody",
            "dev.hypha.transport.internal.ReceiveCredit",
            "dev.hypha.transport.internal.TlsFailure",
            "dev.hypha.transport.internal.WriteQueue",
            "java.lang.StackTraceElement",
            "java.lang.management.ThreadInfo",
            "java.util.OptionalInt");

    private FailureClasses() {}

    static void initialize() {
        NAMES.forEach(FailureClasses::initializeNest);
        initializeNest("ch.qos.logback.classic.spi.ThrowableProxy");
        initializeNest("ch.qos.logback.classic.spi.StackTraceElementProxy");
    }

    private static void initializeNest(String name) {
        ClassLoader loader = FailureClasses.class.getClassLoader();
        try {
            for (Class<?> member : Class.forName(name, true, loader).getNestMembers()) {
                Class.forName(member.getName(), true, loader);
            }
        } catch (ClassNotFoundException e) { // a program may have another logging library, or a minimized jar
            NodeLog.of(FailureClasses.class).debug("there is no class {} to initialize", name);
        }
    }
}
