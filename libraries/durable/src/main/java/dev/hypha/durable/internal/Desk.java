package dev.hypha.durable.internal;

import dev.hypha.NodeId;
import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Export;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Transaction;
import dev.hypha.security.Permission;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.NodeLog;
import java.util.OptionalLong;
import org.slf4j.Logger;

/// Carries out requests on a node that has the store. It checks all input, which may come from a client, asks the
/// policy, and wakes the workers.
record Desk(DurableService service, Transaction transaction, Rights rights) {
    private static final Logger LOG = NodeLog.of(Desk.class);

    DurableStore store() {
        return transaction.store();
    }

    void wakeAll() {
        transaction.afterCommit().accept(service::wakeAll);
    }

    private void checkNew(NewCall call) {
        var _ = Names.newId(call.id());
        var _ = new NodeId(call.origin().node());
        call.lane().ifPresent(lane -> Names.lane(Names.limitOf(lane), Names.keyOf(lane)));
        check(call.call());
    }

    Submissions.Stored submit(NewCall call) {
        checkNew(call);
        Submissions.Stored stored = store().submissions().submit(call.onBehalfOf(rights.uris()));
        // Also for a known id, which it is after a lost answer.
        transaction.afterCommit().accept(() -> service.wakeFor(call));
        stored.earlier()
                .ifPresent(it -> rights.require(Permission.CALL, it.kind().function()));
        return stored;
    }

    private void check(EncodedCall call) {
        call.checkSize();
        CallKind kind = call.kind();
        if (!Names.isStorable(kind.function() + kind.placement() + call.options())) {
            throw Errors.badValue("the function's name or the options of the call have control characters");
        }
        if (!kind.unit().isEmpty() && !UnitNames.isValid(kind.unit())) {
            throw Errors.badValue("the call names no valid unit");
        }
        rights.require(Permission.CALL, kind.function());
        // Everything else goes by the name, so it must be that of the function which would run.
        service.host().function(kind.functionId()).ifPresent(it -> rights.require(Permission.CALL, it.name()));
    }

    Submissions.Stored find(String id) {
        Submissions.Stored stored = store().submissions().find(storable(id)).orElseThrow(() -> Errors.unknown(id));
        stored.earlier()
                .ifPresent(it -> rights.require(Permission.CALL, it.kind().function()));
        return stored;
    }

    Queries.Ending ending(long seq, String id) {
        Queries.Ending ending = store().queries().ending(seq, storable(id)).orElseThrow(() -> Errors.unknown(id));
        rights.require(Permission.CALL, ending.function());
        return ending;
    }

    Export export(String id) {
        CallRow row = row(id);
        rights.require(Permission.CALL, row.kind().function());
        Export export = store().exports().of(row);
        export.calls().stream()
                .map(Export.Call::function)
                .distinct()
                .forEach(function -> rights.require(Permission.CALL, function));
        return export;
    }

    CallRow row(String id) {
        return store().queries().row(storable(id)).orElseThrow(() -> Errors.unknown(id));
    }

    /// @param seq the number that a handle has, whose call may have left its id to a successor
    CallRow row(String id, OptionalLong seq) {
        CallRow row = row(id);
        return seq.orElse(row.seq()) == row.seq()
                ? row
                : store().queries().replaced(seq.orElseThrow(), id).orElse(row);
    }

    static String storable(String id) {
        if (!Names.isStorable(id)) {
            throw Errors.unknown(id.replaceAll("[\\p{Cc}\\p{Cs}]", "?"));
        }
        return id;
    }

    private CallRow controlled(CallRow row) {
        rights.requireControl(row.kind().function(), row.callers());
        return row;
    }

    boolean cancel(CallRow row, boolean force) {
        long seq = controlled(row).seq();
        boolean cancelled = store().orders().cancel(seq, force);
        wakeAll();
        transaction.afterCommit().accept(() -> service.watches().ended(seq));
        return cancelled;
    }

    boolean reschedule(String id, Timing timing) {
        CallRow row = controlled(row(id));
        rights.require(Permission.CALL, row.kind().function());
        if (ScheduleDesk.backfillOf(row).isPresent()) {
            throw Errors.wrongState("'" + id + "' is part of a backfill, and would overlap other runs at another time;"
                    + " pause its schedule, or cancel it");
        }
        boolean moved = store().orders().reschedule(row.seq(), id, timing);
        wakeAll();
        return moved;
    }

    void retry(CallRow call, boolean force) {
        CallRow row = controlled(call);
        rights.require(Permission.CALL, row.kind().function());
        store().retries().retry(row.seq(), row.id(), force);
        wakeAll();
    }

    void delete(String id) {
        store().orders().delete(controlled(row(id)).seq(), id);
        wakeAll();
    }

    boolean signal(String id, String name, String json) {
        String value = Signals.checked(json, Names.text("the name of a signal", name));
        return sent(store().inbox().signal(receiver(id), name, value));
    }

    boolean send(String id, Inbox.Sent message) {
        Inbox.Sent checked = checked(message);
        return sent(store().inbox().send(receiver(id), checked));
    }

    boolean ask(String id, Inbox.Sent message) {
        boolean counts = store().replies().ask(receiver(id), checked(message));
        service.currentParent()
                .filter(_ -> counts)
                .ifPresent(asker -> store().replies().hold(asker.run().claim().run(), id, message));
        return sent(counts);
    }

    boolean sendOrStart(NewCall call, Inbox.Sent message) {
        checkNew(call);
        return sent(store().successors().sendOrStart(call.onBehalfOf(rights.uris()), checked(message)));
    }

    Replies.Reply reply(String id, String topic, String key) {
        var _ = receiver(id);
        return store().replies().read(id, Names.text("a topic", topic), Names.text("the key of a message", key));
    }

    private static Inbox.Sent checked(Inbox.Sent message) {
        return new Inbox.Sent(
                Names.text("a topic", message.topic()),
                Names.text("the key of a message", message.key()),
                Signals.checked(message.json(), message.topic()));
    }

    private Inbox.Receiver receiver(String id) {
        Inbox.Receiver receiver = store().inbox().receiver(storable(id));
        rights.require(Permission.CALL, receiver.function());
        return receiver;
    }

    private boolean sent(boolean counts) {
        wakeAll();
        return counts;
    }

    boolean pause(String function, boolean paused) {
        rights.require(Permission.ADMINISTER);
        var _ = Names.text("the name of a function", function);
        if (paused
                && !function.equals(DurableOperator.ALL_FUNCTIONS)
                && service.host().runnable().stream()
                        .noneMatch(each -> each.name().equals(function))
                && !store().queries().hasRecentCallOf(function)) {
            LOG.warn(
                    "HYP-DUR-024 '{}' is paused, but neither node {} nor a recent call has such a function; give its whole name, as 'hypha durable ls' shows it",
                    function,
                    service.nodeId());
        }
        boolean changed =
                paused ? store().orders().pause(function) : store().orders().resume(function);
        wakeAll();
        return changed;
    }

    void limit(String name, Limit limit) {
        rights.require(Permission.ADMINISTER);
        store().limits().define(Names.word("the name of a limit", name), limit);
        wakeAll();
    }

    void schedule(String name, Cron cron, EncodedCall call) {
        check(call);
        requireSchedule(name);
        store().schedules().define(name, cron, call, rights.uris());
    }

    boolean unschedule(String name) {
        requireSchedule(name);
        return store().schedules().remove(name);
    }

    private void requireSchedule(String name) {
        store().schedules()
                .owner(Names.word("the name of a schedule", name))
                .ifPresent(owner -> rights.requireControl(owner.function(), owner.callers()));
    }
}
