package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.core.internal.bridge.OutputCapture;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.JvmDefaults;
import dev.hypha.units.UnitException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The [TemporaryUnit]s of this worker. Each lasts while its client is connected. They are in no register and in no
/// state on the disk, so nothing has to be removed after a crash. Thread safe.
final class Leases {
    /// How the refusal of a unit begins that someone has ended.
    static final String ENDED = "HYP-UNIT-008 the program's unit was ended by ";

    /// Lets a client replace a broken connection.
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final NodeBridge node;
    private final States states;
    private final Versions versions;
    private final Transfers transfers;
    private final UnitRights rights;
    private final Map<String, Lease> byVersion = new HashMap<>();

    /// The units that someone has ended, while their clients could load them again.
    private final Map<String, Lease> ended = new HashMap<>();

    /// What the code of a unit has printed since its owner last asked.
    ///
    /// @param isLeased false if the worker does not have the unit, as after a restart
    record Output(boolean isLeased, List<String> lines, long dropped) {
        static final Output NOT_LEASED = new Output(false, List.of(), 0);
    }

    private static final class Lease {
        final UnitState state;
        final NodeId client;
        final Owner owner;
        final OutputBuffer output = new OutputBuffer(System::nanoTime);
        final OutputCapture capture;
        long seenNanos = System.nanoTime();
        Owner endedBy = Owner.UNKNOWN;

        Lease(UnitState state, NodeId client, Owner owner, UnitHost host) {
            this.state = state;
            this.client = client;
            this.owner = owner;
            capture = OutputCapture.start(() -> host.runsOnThisThread(state.active()), output);
        }
    }

    Leases(NodeBridge node, States states, Versions versions, Transfers transfers) {
        this.node = node;
        this.states = states;
        this.versions = versions;
        this.transfers = transfers;
        this.rights = new UnitRights(node.gate());
    }

    /// Loads a unit whose files the owner has uploaded, and answers with this worker's zone and locale.
    Reply begin(Signed signed, NodeId client) throws InterruptedException {
        UnitState state = states.verify(signed);
        // Else an old state of a deployed unit could come back this way, or another client could read the output.
        if (!state.active().equals(TemporaryUnit.versionOf(client))) {
            throw new UnitException("HYP-UNIT-004 " + state.name() + " was not signed as the temporary unit of "
                    + client + "; start the program with 'hypha run'");
        }
        Lease lease = open(state, client);
        boolean isOffered = false;
        try {
            List<String> functions = versions.load(state.active()).functions().stream()
                    .map(FunctionDescriptor::name)
                    .sorted()
                    .toList();
            rights.offer(state.active(), lease.owner, functions);
            isOffered = true;
        } finally {
            if (!isOffered) { // or a call would load it, with functions that nobody has looked at
                end(lease);
            }
        }
        return Reply.of(JvmDefaults.text());
    }

    private synchronized Lease open(UnitState state, NodeId client) {
        @Nullable Lease former = ended.get(state.active());
        if (former != null) {
            throw new UnitException(ENDED + former.endedBy.name() + ", so its calls find no worker; stop the program");
        }
        Owner owner = Optional.ofNullable(byVersion.get(state.active()))
                .map(known -> known.owner)
                .orElseGet(rights::caller);
        rights.load(state.active(), owner);
        Lease lease = byVersion.computeIfAbsent(state.active(), _ -> new Lease(state, client, owner, node.units()));
        versions.follow(state);
        return lease;
    }

    /// The owner of each version.
    synchronized Map<String, String> owners() {
        Map<String, String> owners = new TreeMap<>();
        byVersion.forEach((version, lease) -> owners.put(version, lease.owner.name()));
        return owners;
    }

    synchronized Output takeOutput(NodeId client, boolean isLast) {
        @Nullable Lease lease = byVersion.get(TemporaryUnit.versionOf(client));
        if (lease == null || !rights.mayTakeOutput(lease.state.active(), lease.owner, isLast)) {
            return Output.NOT_LEASED;
        }
        if (isLast) {
            end(lease);
        }
        OutputBuffer.Printed printed = lease.output.take();
        return new Output(true, printed.lines(), printed.dropped());
    }

    /// Ends a unit, and refuses it from now on. Answers with its version if this worker has had it.
    synchronized Reply endForGood(String version) {
        @Nullable Lease lease = byVersion.get(version);
        if (lease == null) {
            return Reply.OK;
        }
        rights.end(version, lease.owner);
        lease.endedBy = rights.caller();
        ended.put(version, lease);
        end(lease);
        return Reply.of(version);
    }

    /// Ends the units whose clients are gone, and keeps the files of the others.
    synchronized void tend() {
        ended.values().removeIf(this::isAbandoned);
        for (Lease each : List.copyOf(byVersion.values())) {
            if (isAbandoned(each)) {
                rights.abandoned(each.state.active(), each.owner);
                end(each);
            } else {
                transfers.renewProposals(each.client);
            }
        }
    }

    private boolean isAbandoned(Lease lease) {
        if (node.peersWithAbsent().containsKey(lease.client)) {
            lease.seenNanos = System.nanoTime();
        }
        return System.nanoTime() - lease.seenNanos > GRACE.toNanos();
    }

    private synchronized void end(Lease lease) {
        if (byVersion.remove(lease.state.active(), lease)) {
            versions.follow(lease.state.removing(lease.state.name()));
            lease.capture.close();
        }
    }

    synchronized void close() {
        byVersion.values().forEach(each -> each.capture.close());
    }
}
