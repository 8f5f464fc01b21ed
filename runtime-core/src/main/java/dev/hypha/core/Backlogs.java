package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.frames.ControlFrame;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.internal.ManagedConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Keeps the waiting calls of one connection from using all its credit, so that calls which could start still arrive.
///
/// When they have used most of it, the caller is asked to hold back further calls of their [kinds][CallKinds], and gets
/// the credit of the oldest ones in advance. A kind is sent again when half of its calls have left the queue. Used only
/// by the thread of the timers, so that calls pay nothing for it.
final class Backlogs {
    /// A call that has waited this long counts as a backlog.
    private static final long WAIT_MILLIS = 100;

    private static final int TICKS_PER_SEARCH = 5;

    /// Limits the credit that is returned in advance: both sides keep the arguments of the calls that it lets in.
    private static final long ADVANCED_BYTES_MAX = 16 << 20;

    private final Connection connection;

    /// For each kind that the caller holds back, the call in the middle of its backlog.
    private final Map<Long, RemoteExecution> held = new LinkedHashMap<>();

    private final List<RemoteExecution> advanced = new ArrayList<>();
    private int ticks;

    Backlogs(Connection connection) {
        this.connection = connection;
    }

    /// Called every tick.
    void look(IdRing<RemoteExecution> calls) {
        if (!held.isEmpty()) {
            release();
        }
        if (++ticks < TICKS_PER_SEARCH) {
            return;
        }
        ticks = 0;
        advanced.removeIf(each -> !waits(each));
        ManagedConnection.Flow flow = ManagedConnection.of(connection).flow();
        if (flow.unconsumed() > flow.window() / 8 * 7) {
            long allowed = ADVANCED_BYTES_MAX
                    - advanced.stream().mapToLong(each -> each.credit).sum();
            if (allowed > 0) {
                relieve(calls, flow.unconsumed() - flow.window() / 4 * 3, allowed);
            }
        }
    }

    private void release() {
        held.entrySet().removeIf(each -> {
            boolean isShort = !waits(each.getValue());
            if (isShort) {
                connection.send(new ControlFrame(FrameType.BACKLOG, 0, each.getKey()));
            }
            return isShort;
        });
    }

    private void relieve(IdRing<RemoteExecution> calls, long excess, long allowed) {
        List<RemoteExecution> waiting = calls.all().stream()
                .filter(Backlogs::waits)
                .sorted(Comparator.comparingLong(RemoteExecution::callId))
                .toList();
        // A call that waits for its key says nothing about others of its kind.
        waiting.stream()
                .filter(each -> !each.state().waitsFor(Wait.KEY))
                .collect(Collectors.groupingBy(RemoteExecution::kind))
                .forEach(this::hold);
        long returned = 0;
        for (RemoteExecution each : waiting) {
            if (returned >= Math.min(excess, allowed) || each.ageMillis() < WAIT_MILLIS) {
                return;
            }
            if (each.state().holds(CalleeState.CREDIT)) {
                advanced.add(each);
                returned += each.credit;
                Endings.free(each, CalleeState.CREDIT);
            }
        }
    }

    private void hold(long kind, List<RemoteExecution> backlog) {
        if (backlog.getFirst().ageMillis() >= WAIT_MILLIS
                && held.put(kind, backlog.get((backlog.size() - 1) / 2)) == null) {
            connection.send(new ControlFrame(FrameType.BACKLOG, ControlFlags.BACKLOG_HOLDS, kind));
        }
    }

    private static boolean waits(RemoteExecution call) {
        return !call.isStarted() && !call.hasEnded();
    }
}
