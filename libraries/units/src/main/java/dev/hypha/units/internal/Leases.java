package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.core.internal.bridge.OutputCapture;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.spi.internal.JvmDefaults;
import dev.hypha.units.UnitException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The [TemporaryUnit]s of this worker. Each lasts while its owner is connected. They are in no register and in no
/// state on the disk, so nothing has to be removed after a crash. Thread safe.
final class Leases {
    /// Lets an owner replace a broken connection.
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final NodeBridge node;
    private final States states;
    private final Versions versions;
    private final Transfers transfers;
    private final Map<String, Lease> byVersion = new HashMap<>();

    /// What the code of a unit has printed since its owner last asked.
    ///
    /// @param isLeased false if the worker does not have the unit, as after a restart
    record Output(boolean isLeased, List<String> lines, long dropped) {
        static final Output NOT_LEASED = new Output(false, List.of(), 0);
    }

    private static final class Lease {
        final UnitState state;
        final NodeId owner;
        final OutputBuffer output = new OutputBuffer(System::nanoTime);
        final OutputCapture capture;
        long seenNanos = System.nanoTime();

        Lease(UnitState state, NodeId owner, UnitHost host) {
            this.state = state;
            this.owner = owner;
            capture = OutputCapture.start(() -> host.runsOnThisThread(state.active()), output);
        }
    }

    Leases(NodeBridge node, States states, Versions versions, Transfers transfers) {
        this.node = node;
        this.states = states;
        this.versions = versions;
        this.transfers = transfers;
    }

    /// Loads a unit whose files the owner has uploaded, and answers with this worker's zone and locale.
    Reply begin(Signed signed, NodeId owner) throws InterruptedException {
        UnitState state = states.verify(signed);
        // Else an old state of a deployed unit could come back this way, or another client could read the output.
        if (!state.active().equals(TemporaryUnit.versionOf(owner))) {
            throw new UnitException("HYP-UNIT-004 " + state.name() + " was not signed as the temporary unit of " + owner
                    + "; start the program with 'hypha run'");
        }
        synchronized (this) {
            byVersion.computeIfAbsent(state.active(), _ -> new Lease(state, owner, node.units()));
            versions.follow(state);
        }
        var _ = versions.load(state.active());
        return Reply.of(JvmDefaults.text());
    }

    synchronized Output takeOutput(NodeId owner, boolean isLast) {
        @Nullable Lease lease = byVersion.get(TemporaryUnit.versionOf(owner));
        if (lease == null) {
            return Output.NOT_LEASED;
        }
        if (isLast) {
            end(lease);
        }
        OutputBuffer.Printed printed = lease.output.take();
        return new Output(true, printed.lines(), printed.dropped());
    }

    /// Ends the units whose owners are gone, and keeps the files of the others.
    synchronized void tend() {
        for (Lease each : List.copyOf(byVersion.values())) {
            if (node.peersWithAbsent().containsKey(each.owner)) {
                each.seenNanos = System.nanoTime();
                transfers.renewProposals(each.owner);
            } else if (System.nanoTime() - each.seenNanos > GRACE.toNanos()) {
                end(each);
            }
        }
    }

    private void end(Lease lease) {
        byVersion.remove(lease.state.active());
        versions.follow(lease.state.removing(lease.state.name()));
        lease.capture.close();
    }

    synchronized void close() {
        byVersion.values().forEach(each -> each.capture.close());
    }
}
