package dev.hypha.durable.internal;

import dev.hypha.NodeId;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.Actions.Subject;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CallOwner;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Export;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Successors;
import dev.hypha.durable.internal.store.Transaction;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.NodeLog;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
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

    static Subject subject(CallRow row) {
        return Subject.call(row.id(), row.ownership());
    }

    private List<String> checked(NewCall call) {
        var _ = Names.newId(call.id());
        var _ = new NodeId(call.origin().node());
        call.lane().ifPresent(lane -> Names.lane(Names.limitOf(lane), Names.keyOf(lane)));
        return checked(call.call());
    }

    /// Returns the names of the function to which the call needs the right.
    List<String> checked(EncodedCall call) {
        call.checkSize();
        CallKind kind = call.kind();
        if (!Names.isStorable(kind.function() + kind.placement() + call.options())) {
            throw Errors.badValue("the function's name or the options of the call have control characters");
        }
        if (!kind.unit().isEmpty() && !UnitNames.isValid(kind.unit())) {
            throw Errors.badValue("the call names no valid unit");
        }
        // Everything else goes by the name, so it must be that of the function which would run.
        return service.host()
                .function(kind.functionId())
                .filter(it -> !it.name().equals(kind.function()))
                .map(it -> List.of(kind.function(), it.name()))
                .orElse(List.of(kind.function()));
    }

    Submissions.Stored submit(NewCall call) {
        rights.require(Actions.submit(call.id(), checked(call)));
        Submissions.Stored stored = store().submissions().submit(call.ownedBy(rights.owner()));
        // Also for a known id, which it is after a lost answer.
        transaction.afterCommit().accept(() -> service.wakeFor(call));
        if (stored.earlier().isPresent()
                && refusalToRead("submit again", call.id(), stored).isPresent()) {
            // The refusal would name the function and the owner of that call.
            throw Rights.denied("the id '" + call.id() + "' belongs to a call that "
                    + rights.askers().getFirst()
                    + " may not read; choose another id, such as one that begins with the name of your team");
        }
        return stored;
    }

    Submissions.Stored find(String id) {
        Submissions.Stored stored = store().submissions().find(storable(id)).orElseThrow(() -> Errors.unknown(id));
        refusalToRead("find", id, stored).ifPresent(message -> {
            throw Rights.denied(message);
        });
        return stored;
    }

    private Optional<String> refusalToRead(String verb, String id, Submissions.Stored stored) {
        if (!rights.areLimited()) {
            return Optional.empty();
        }
        Ownership ownership = store().owners().of(stored.seq()).orElseThrow(() -> Errors.unknown(id));
        return rights.refusal(Actions.readValues(verb, Subject.call(id, ownership)));
    }

    Queries.Ending ending(long seq, String id) {
        Queries.OwnedEnding found = store().queries().ending(seq, storable(id)).orElseThrow(() -> Errors.unknown(id));
        rights.require(Actions.readValues("read the result of", Subject.call(id, found.ownership())));
        return found.ending();
    }

    Export export(String id) {
        CallRow row = row(id);
        rights.require(Actions.readValues("export", subject(row)));
        Export export = store().exports().of(row);
        if (rights.areLimited()) {
            store().owners().of(export.calls().stream().map(Export.Call::id).toList()).values().stream()
                    .distinct()
                    .forEach(each -> rights.require(Actions.readValues("export", Subject.call(id, each))));
        }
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

    boolean cancel(CallRow row, boolean force) {
        rights.require(Actions.cancel(subject(row), force));
        long seq = row.seq();
        boolean cancelled = store().orders().cancel(seq, force);
        wakeAll();
        transaction.afterCommit().accept(() -> service.watches().ended(seq));
        return cancelled;
    }

    boolean reschedule(String id, Timing timing) {
        CallRow row = row(id);
        rights.require(Actions.run("reschedule", subject(row)));
        if (ScheduleDesk.backfillOf(row).isPresent()) {
            throw Errors.wrongState("'" + id + "' is part of a backfill, and would overlap other runs at another time;"
                    + " pause its schedule, or cancel it");
        }
        boolean moved = store().orders().reschedule(row.seq(), id, timing);
        wakeAll();
        return moved;
    }

    void retry(CallRow row, boolean force) {
        rights.require(Actions.retry(subject(row), force));
        store().retries().retry(row.seq(), row.id(), force);
        wakeAll();
    }

    void delete(String id) {
        CallRow row = row(id);
        rights.require(Actions.control("delete", subject(row)));
        store().orders().delete(row.seq(), id);
        wakeAll();
    }

    void takeOver(CallRow row) {
        store().owners().change(row.seq(), row.id(), newOwnerOf(subject(row)));
    }

    /// Returns the askers as an owner, if they may take something over.
    CallOwner newOwnerOf(Subject work) {
        rights.require(Actions.own(work));
        rights.require(Actions.takeOver(work));
        return rights.owner();
    }

    boolean signal(String id, String name, String json) {
        String value = Signals.checked(json, Names.text("the name of a signal", name));
        Inbox.Receiver to = receiver(id, it -> Actions.signal(it, name));
        return sent(store().inbox().signal(to, name, value, rights.owner().name()));
    }

    boolean send(String id, Inbox.Sent message) {
        Inbox.Sent checked = checked(message);
        return sent(store().inbox().send(receiver(id, it -> Actions.send(it, checked.topic())), checked));
    }

    boolean ask(String id, Inbox.Sent message) {
        Inbox.Sent checked = checked(message);
        boolean counts = store().replies().ask(receiver(id, it -> Actions.send(it, checked.topic())), checked);
        service.currentParent()
                .filter(_ -> counts)
                .ifPresent(asker -> store().replies().hold(asker.run().claim().run(), id, message));
        return sent(counts);
    }

    boolean sendOrStart(NewCall call, Inbox.Sent message) {
        Inbox.Sent checked = checked(message);
        rights.require(Actions.sendOrStart(call.id(), checked(call), checked.topic()));
        Successors.Check check = (known, replaces) ->
                rights.require(Actions.sendToKnown(Subject.call(call.id(), known), checked.topic(), replaces));
        return sent(store().successors().sendOrStart(call.ownedBy(rights.owner()), checked, check));
    }

    Replies.Reply reply(String id, String topic, String key) {
        var _ = receiver(id, it -> Actions.readReply(it, Names.text("a topic", topic)));
        return store().replies().read(id, topic, Names.text("the key of a message", key));
    }

    private static Inbox.Sent checked(Inbox.Sent message) {
        return new Inbox.Sent(
                Names.text("a topic", message.topic()),
                Names.text("the key of a message", message.key()),
                Signals.checked(message.json(), message.topic()));
    }

    private Inbox.Receiver receiver(String id, Function<Subject, Action> action) {
        Inbox.Receiver receiver = store().inbox().receiver(storable(id));
        rights.require(action.apply(Subject.call(id, receiver.ownership())));
        return receiver;
    }

    private boolean sent(boolean counts) {
        wakeAll();
        return counts;
    }

    boolean pause(String function, boolean paused) {
        rights.require(Actions.pause(Names.text("the name of a function", function), paused));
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
        rights.require(Actions.defineLimit(Names.word("the name of a limit", name)));
        store().limits().define(name, limit);
        wakeAll();
    }
}
