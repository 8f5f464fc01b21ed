package dev.hypha.durable.internal;

import dev.hypha.Failure;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Claims;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.placement.Placer;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.TraceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers one request of an operator, and says why calls wait.
final class Inspector {
    private static final String UNTIL_UNDONE = " until its compensations have run";

    private final Desk desk;
    private final Queries queries;

    // Read on first use, because most calls need none of them.
    private @Nullable List<Queries.Worker> workers;
    private @Nullable List<String> paused;
    private @Nullable Set<String> pausedSchedules;
    private @Nullable Map<String, Limit> limits;
    private final Map<String, Optional<CallRow>> holders = new HashMap<>();
    private final Map<Ownership, Boolean> sights = new HashMap<>();

    Inspector(Desk desk) {
        this.desk = desk;
        this.queries = desk.store().queries();
    }

    CallStatus status(CallRow row) {
        desk.rights().require(Actions.seeCall(Desk.subject(row)));
        return statusOf(row);
    }

    CallRow visible(String id) {
        CallRow row = desk.row(id);
        desk.rights().require(Actions.seeCall(Desk.subject(row)));
        return row;
    }

    boolean maySee(CallRow row) {
        return maySee(row.ownership());
    }

    boolean maySee(Ownership call) {
        return sights.computeIfAbsent(call, _ -> desk.rights().allow(Actions.seeCall(Actions.Subject.call("", call))));
    }

    DurableOperator.Details describe(String id) {
        CallRow row = visible(id);
        List<String> callers;
        try {
            callers = Origin.readCallers(row.callers());
        } catch (DurableException e) {
            callers = List.of("damaged");
        }
        return new DurableOperator.Details(
                statusOf(row, fullReason(row)),
                new EncodedCall(row.kind(), row.options(), CheckedBytes.MISSING).describeOptions(),
                callers,
                Origin.readTrace(row.trace()).map(TraceContext::traceId),
                row.failure().map(StoredFailure::read).map(Inspector::problemOf),
                row.crashes(),
                queries.steps(row.seq()).stream()
                        .filter(this::maySee)
                        .map(step -> new DurableOperator.Step(Names.stepName(step.id()), statusOf(step)))
                        .toList(),
                queries.stepCount(row.seq()),
                queries.waits(row.seq()));
    }

    DurableOperator.Timeline timeline(String id) {
        return new TimelineView(desk.store(), visible(id), this::maySee).read();
    }

    Map<String, String> signalSenders(String id) {
        return desk.store().signalSenders().of(visible(id).seq());
    }

    Map<String, String> published(String id, Optional<String> name) {
        return desk.store()
                .publishedValues()
                .of(visible(id).seq(), name.map(it -> Names.text("the name of a published value", it)));
    }

    /// The reason of one call, with what would cost a list further queries.
    private String fullReason(CallRow row) {
        List<String> sentences = new ArrayList<>(List.of(reason(row)));
        if (row.state().hasEnded()) {
            long unread = desk.store().unreadMessages().count(row.seq());
            if (unread > 0) {
                sentences.add("It has not read " + unread + " of its messages; see 'hypha durable timeline'");
            }
            if (row.state() != CallState.SUCCEEDED
                    && !desk.store().timelines().compensations(row.seq()).isEmpty()) {
                OptionalLong unfinished = desk.store().undoing().unfinishedBelow(row.seq());
                sentences.add(
                        unfinished.isEmpty()
                                ? "Its compensations have ended"
                                : "Its compensations have not ended" + awaited(unfinished.getAsLong()));
            }
        }
        return sentences.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(". "));
    }

    /// Names a call that undoing waits for, or the one that holds its key.
    private String awaited(long seq) {
        return queries.numbered(seq)
                .map(row -> row.lane().flatMap(queries::holder).orElse(row))
                .filter(this::maySee)
                .map(row -> ": see '" + row.id() + "'" + (row.state() == CallState.FAILED ? ", which has failed" : ""))
                .orElse("");
    }

    private static DurableOperator.Problem problemOf(Failure failure) {
        return new DurableOperator.Problem(
                failure.code(),
                failure.message(),
                failure instanceof Failure.Threw threw ? threw.thrown().stackTrace() : "");
    }

    DurableOperator.Counts counts() {
        desk.rights().require(Actions.count());
        Claims.Look look = desk.store().claims().look(0);
        return new DurableOperator.Counts(
                desk.service().counts().get(queries),
                look.oldestDue(),
                workerNames(),
                Instant.ofEpochMilli(look.now()));
    }

    /// A worker that has restarted has two leases for a while, but all processes without a network have one name.
    private List<String> workerNames() {
        List<String> all = workers().stream().map(Queries.Worker::node).toList();
        Stream<String> replicas = IntStream.rangeClosed(2, Collections.frequency(all, "local"))
                .mapToObj(number -> "local (" + number + ")");
        return Stream.concat(all.stream().distinct(), replicas).sorted().toList();
    }

    CallStatus statusOf(CallRow row) {
        return statusOf(row, reason(row));
    }

    private CallStatus statusOf(CallRow row, String reason) {
        OptionalLong undone = Names.compensatedBy(row.id());
        return new CallStatus(
                row.id(),
                row.kind().function(),
                row.state(),
                reason,
                row.attempt(),
                Instant.ofEpochMilli(row.submitted()),
                Instant.ofEpochMilli(row.due()),
                row.ended().stream().mapToObj(Instant::ofEpochMilli).findFirst(),
                row.node(),
                undone.isPresent() ? queries.numbered(undone.getAsLong()).map(CallRow::id) : row.parent(),
                row.lane().map(Names::limitOf),
                row.lane().map(Names::keyOf));
    }

    // ---- reasons

    private String reason(CallRow row) {
        return switch (row.state()) {
            case SUCCEEDED -> "";
            case FAILED, CANCELLED ->
                failure(row)
                        + (row.place().equals("dead")
                                ? ". It holds " + key(row)
                                        + (isDeadLetter(row)
                                                ? " until it is retried, cancelled or deleted"
                                                : UNTIL_UNDONE)
                                : "");
            case RUNNING, WAITING -> {
                if (row.place().equals("running") && !row.hasLease()) {
                    yield "node " + row.node().orElse("?") + " has not renewed its lease; another worker takes over";
                }
                yield row.cancelled()
                        ? "it was asked to stop"
                        : row.waiting().map(wait -> "it " + wait).orElse("");
            }
            case DELAYED ->
                row.failure().isEmpty()
                        ? "it is due at " + Instant.ofEpochMilli(row.due())
                        : "attempt " + row.attempt() + " is due at " + Instant.ofEpochMilli(row.due()) + ", after "
                                + failure(row);
            case QUEUED -> (row.cancelled() ? "it is cancelled, and runs once more to stop; " : "") + whyQueued(row);
        };
    }

    private static String failure(CallRow row) {
        Failure failure = StoredFailure.read(row.failure().orElse(""));
        String line = failure.message().lines().findFirst().orElse("");
        return failure.code() + " " + (line.length() > 1_000 ? line.substring(0, 1_000) + "..." : line);
    }

    private static String key(CallRow row) {
        String lane = row.lane().orElse("");
        return "the key '" + Names.keyOf(lane) + "' of the limit '" + Names.limitOf(lane) + "'";
    }

    private String whyQueued(CallRow row) {
        Optional<String> schedule = ScheduleDesk.backfillOf(row);
        if (schedule.isPresent()) {
            return whyBackfillWaits(schedule.get());
        }
        if (row.place().equals("held") || row.place().equals("delayed")) {
            return whyLimited(row);
        }
        String function = row.kind().function();
        if (paused().contains(function) || paused().contains(DurableOperator.ALL_FUNCTIONS)) {
            return (paused().contains(function) ? function + " is" : "all functions are")
                    + " paused; see 'hypha durable resume'";
        }
        if (workers().isEmpty()) {
            return "no worker uses this store at present";
        }
        Set<String> able = workers().stream()
                .filter(each -> !row.kind().unit().isEmpty()
                        || each.functions().contains(row.kind().functionId()))
                .map(Queries.Worker::node)
                .collect(Collectors.toSet());
        if (able.isEmpty()) {
            return "no worker has the function " + function + " with this signature and version ("
                    + HexFormat.of().toHexDigits(row.kind().functionId())
                    + "); deploy one that has, or cancel the call";
        }
        return whyUnplaced(row, able)
                .orElseGet(() -> row.place().equals("alone")
                        ? "two workers have crashed while they ran it, so it waits until one can run it alone"
                        : "it waits for a free slot" + needsOf(row)
                                + (row.kind().unit().isEmpty()
                                        ? ""
                                        : " on a worker that has this function in "
                                                + row.kind().unit()));
    }

    private String whyBackfillWaits(String schedule) {
        if (pausedSchedules().contains(schedule)) {
            return "it is part of a backfill, and the schedule '" + schedule
                    + "' is paused; see 'hypha durable schedule resume'";
        }
        return workers().isEmpty()
                ? "no worker uses this store at present"
                : "it is part of a backfill, and waits for its turn among the runs of the schedule '" + schedule + "'";
    }

    private static String needsOf(CallRow row) {
        return row.kind().readPlacement().rules().resources().entrySet().stream()
                .filter(each -> NeedResources.isNeed(each.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .map(each -> " and " + NeedResources.text(each.getKey(), each.getValue()))
                .collect(Collectors.joining());
    }

    private Optional<String> whyUnplaced(CallRow row, Set<String> able) {
        Placement.Rules rules;
        try {
            rules = row.kind().readPlacement().rules();
        } catch (IllegalArgumentException e) {
            return Optional.of("its placement is damaged");
        }
        List<String> refusals = new ArrayList<>();
        for (NodeInfo node : desk.rights().node().nodesWithAmounts()) {
            if (able.contains(node.id().name())) {
                Placer.refusal(node, rules).ifPresent(why -> refusals.add(node.id() + " " + why));
            }
        }
        return refusals.size() < able.size()
                ? Optional.empty()
                : Optional.of("no worker may run it: " + String.join("; ", refusals));
    }

    private String whyLimited(CallRow row) {
        String lane = row.lane().orElse("");
        @Nullable Limit limit = limits().get(Names.limitOf(lane));
        if (limit == null) {
            return "the limit '" + Names.limitOf(lane) + "' is not defined; define it with Durable.limit";
        }
        if (workers().isEmpty()) {
            return "no worker uses this store at present";
        }
        Optional<CallRow> holder = limit.running() > 1
                ? Optional.empty()
                : holders.computeIfAbsent(lane, queries::holder).filter(it -> it.seq() != row.seq());
        if (holder.isEmpty()) {
            return "it waits for " + key(row) + " (" + limit + ")";
        }
        String who = maySee(holder.get()) ? "'" + holder.get().id() + "'" : "another call";
        return isDeadLetter(holder.get())
                ? key(row) + " is held by " + who + ", which has failed; retry or cancel that call"
                : key(row) + " is held by " + who + (holder.get().state().hasEnded() ? UNTIL_UNDONE : "");
    }

    private static boolean isDeadLetter(CallRow row) {
        return row.state() == CallState.FAILED && row.parent().isEmpty();
    }

    private List<Queries.Worker> workers() {
        if (workers == null) {
            workers = queries.workers();
        }
        return workers;
    }

    private List<String> paused() {
        if (paused == null) {
            paused = queries.paused();
        }
        return paused;
    }

    private Set<String> pausedSchedules() {
        if (pausedSchedules == null) {
            pausedSchedules = desk.store().schedules().pauses().all().keySet();
        }
        return pausedSchedules;
    }

    private Map<String, Limit> limits() {
        if (limits == null) {
            limits = desk.store().limits().all();
        }
        return limits;
    }
}
