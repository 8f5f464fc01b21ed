package dev.hypha.units.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Toleration;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.Durations;
import dev.hypha.units.UnitChange;
import dev.hypha.units.UnitCopy;
import dev.hypha.units.UnitException;
import dev.hypha.units.UnitListing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Calls the [UnitFunctions] of workers, with the rights of the caller.
public record Requests(DistributedRuntime runtime) {
    static final String OFF = "HYP-UNIT-003 deploying is off; list the public key of 'hypha unit keygen' in the"
            + " worker's units.trusted-keys";
    static final String NO_FOLDER = "units.folder is not set, so a restart of all workers loses the files of units";

    /// For a call that moves no bytes and runs no code of a unit.
    static final Duration QUESTION = Duration.ofSeconds(20);

    private static final String NO_LIBRARY =
            "HYP-UNIT-003 the worker has no units, or none for 'hypha run'; upgrade it, or add dev.hypha:units to its class path";
    private static final String UNREACHED = "HYP-UNIT-011 the worker does not answer: ";

    List<NodeId> workers() {
        return runtime.nodes().stream()
                .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                .map(NodeInfo::id)
                .toList();
    }

    <R> JoinHandle<R> start(NodeId worker, Call<R> call) {
        return runtime.spawn(call.retrying(RetryPolicy.NEVER)
                .on(Placement.onNode(worker).tolerating(Toleration.everything()).orReject()));
    }

    /// Asks all at once.
    SortedMap<NodeId, Reply> ask(Collection<NodeId> workers, Call<Reply> call) throws InterruptedException {
        Map<NodeId, JoinHandle<Reply>> asked = new HashMap<>();
        workers.forEach(worker -> asked.put(worker, start(worker, call)));
        SortedMap<NodeId, Reply> replies = new TreeMap<>();
        for (var each : asked.entrySet()) {
            replies.put(each.getKey(), replyOf(each.getValue()));
        }
        return replies;
    }

    /// Turns a failure into a refusal.
    static Reply replyOf(JoinHandle<Reply> handle) throws InterruptedException {
        return switch (handle.outcome()) {
            case Outcome.Success(var reply) -> reply;
            case Outcome.Failed(var _, var failure) -> Reply.refusing(textOf(failure));
        };
    }

    private static String textOf(Failure failure) {
        if (failure instanceof Failure.Denied || failure instanceof Failure.Threw) {
            return failure.code() + " " + failure.message();
        }
        if (failure instanceof Failure.TimedOut(var _, var time) && time.compareTo(Pieces.TIMEOUT) > 0) {
            return "HYP-UNIT-006 the worker has not loaded the version within " + Durations.text(time)
                    + "; look for a NodeSetup that waits";
        }
        return failure.code().equals("HYP-CALL-008") ? NO_LIBRARY : UNREACHED + failure.message();
    }

    /// Whether a worker only takes no part, so that a change goes on without it.
    static boolean isAbsence(Reply reply) {
        return Stream.of("HYP-UNIT-003", "HYP-UNIT-004", UNREACHED).anyMatch(reply.refusal()::startsWith);
    }

    /// Sends a file piece by piece.
    ///
    /// @param sent gets the size of each piece
    static Reply upload(Function<Call<Reply>, JoinHandle<Reply>> worker, Blob file, Path content, LongConsumer sent)
            throws IOException, InterruptedException {
        Pieces pieces = Pieces.of(content, file.bytes());
        long upload = ThreadLocalRandom.current().nextLong();
        for (long offset = 0; offset == 0 || offset < file.bytes(); offset += Pieces.BYTES) {
            byte[] piece = pieces.read(offset);
            Reply reply = replyOf(worker.apply(
                    UnitFunctionsCalls.put(file, upload, offset, piece).within(Pieces.TIMEOUT)));
            if (reply.isRefusal()) {
                return reply;
            }
            sent.accept(piece.length);
        }
        return Reply.OK;
    }

    /// Asks all workers for the keys that have signed their units.
    public Map<String, String> signers() throws InterruptedException {
        Map<String, String> keys = new TreeMap<>();
        for (JoinHandle<WorkerStatus> each : askStatus(workers()).values()) {
            if (each.outcome() instanceof Outcome.Success(var status)) {
                Optional.ofNullable(status.signers()).ifPresent(keys::putAll);
            }
        }
        return keys;
    }

    /// Asks the workers that have listed temporary units for their owners.
    public Map<String, String> owners(UnitListing listing) throws InterruptedException {
        List<NodeId> having = listing.copies().stream()
                .filter(each -> each.version().startsWith(TemporaryUnit.PREFIX))
                .map(UnitCopy::node)
                .distinct()
                .toList();
        Map<String, String> owners = new TreeMap<>();
        for (JoinHandle<WorkerStatus> each : askStatus(having).values()) {
            if (each.outcome() instanceof Outcome.Success(var status)) {
                Optional.ofNullable(status.owners()).ifPresent(owners::putAll);
            }
        }
        return owners;
    }

    /// Does what `Units.end` describes.
    public UnitChange end(String unit) throws InterruptedException {
        String version = unit.equals(UnitNames.nameOf(unit)) ? unit + TemporaryUnit.VERSION : unit;
        List<NodeId> having = new ArrayList<>();
        Map<NodeId, String> refusals = new TreeMap<>();
        ask(workers(), UnitFunctionsCalls.end(version).within(QUESTION)).forEach((node, reply) -> {
            if (reply.text().equals(version)) {
                having.add(node);
            } else if (reply.isRefusal() && !reply.refusal().equals(OFF)) {
                refusals.put(node, reply.refusal());
            }
        });
        List<String> warnings = Deployer.withNodes(refusals);
        if (having.isEmpty()) {
            throw new UnitException(
                    warnings.isEmpty()
                            ? "HYP-UNIT-001 no worker has the temporary unit " + version
                                    + "; see 'hypha unit ls', and use 'hypha unit remove' for a deployed one"
                            : String.join("\n", warnings));
        }
        return new UnitChange(having, warnings);
    }

    /// Asks all workers for their versions.
    public UnitListing list() throws InterruptedException {
        SortedMap<NodeId, JoinHandle<WorkerStatus>> asked = askStatus(workers());
        List<UnitCopy> copies = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Map<NodeId, String> off = new TreeMap<>();
        Map<NodeId, String> missing = new TreeMap<>();
        for (var each : asked.entrySet()) {
            switch (each.getValue().outcome()) {
                case Outcome.Success(var status) when !status.off().isEmpty() -> off.put(each.getKey(), status.off());
                case Outcome.Success(var status) -> {
                    copies.addAll(status.copies());
                    warnings.addAll(status.warnings());
                }
                case Outcome.Failed(var _, var failure) ->
                    (textOf(failure).equals(NO_LIBRARY) ? off : missing).put(each.getKey(), textOf(failure));
            }
        }
        List<String> order = copies.stream().map(UnitCopy::version).distinct().toList();
        copies.sort(Comparator.comparing((UnitCopy each) -> UnitNames.nameOf(each.version()))
                .thenComparingInt(each -> order.indexOf(each.version())));
        return new UnitListing(copies, warnings.stream().distinct().toList(), off, missing);
    }

    private SortedMap<NodeId, JoinHandle<WorkerStatus>> askStatus(List<NodeId> workers) {
        SortedMap<NodeId, JoinHandle<WorkerStatus>> asked = new TreeMap<>();
        workers.forEach(
                each -> asked.put(each, start(each, UnitFunctionsCalls.status().within(QUESTION))));
        return asked;
    }
}
