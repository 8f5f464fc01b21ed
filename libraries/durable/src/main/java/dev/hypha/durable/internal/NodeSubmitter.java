package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.Submitter;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.StoredContext;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.spi.FunctionDescriptor;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The [Submitter] of a node.
///
/// @param connection that of `Durable.in`
record NodeSubmitter(DurableService service, Optional<Connection> connection) implements Submitter {
    @Override
    public <R> Submitted<R> submit(String id, Call<R> call, Start start) {
        NewCall added = newRoot(id, call, start);
        Requester requester = Requester.current(service);
        Submissions.Stored stored =
                requester.ask(new Request.Submit(added), Submissions.Stored.class, connection, found -> {
                    found.earlier()
                            .flatMap(earlier -> difference(earlier, added.call(), call, false))
                            .ifPresent(other -> {
                                throw new DurableException(
                                        DurableException.Kind.CONFLICT,
                                        "HYP-DUR-003",
                                        "the id '" + id + "' already belongs to " + other
                                                + "; choose another id, or delete the first call");
                            });
                    return new Submissions.Stored(found.seq(), Optional.empty());
                });
        return new StoredCall<>(requester, stored.seq(), id, call, Optional.empty());
    }

    private NewCall newRoot(String id, Call<?> call, Start start) {
        NewCall added = newCall(Names.newId(id), call, start, List.of());
        service.claimSwitch().submits(id);
        return added;
    }

    NewCall newCall(String id, Call<?> call, Start start, List<String> ancestorLanes) {
        EncodedCall encoded = StoredOptions.withProgressTimeout(
                EncodedCall.of(call, ancestorLanes, service.host()), start.progressTimeout());
        return new NewCall(
                id,
                StoredContext.addTo(encoded, service.host().contextFor(call)),
                Timing.of(start),
                NewCall.laneOf(start),
                new Origin(service.nodeId().name(), List.of(), service.host().currentTrace()));
    }

    /// Describes a stored call, unless it is the same as a new one after a compatible change.
    ///
    /// @param overloads whether a function with the same name and result counts, if this node still has it
    Optional<String> difference(EncodedCall stored, EncodedCall added, Call<?> call, boolean overloads) {
        FunctionDescriptor<?, ?> function = call.function();
        long storedId = stored.kind().functionId();
        Optional<FunctionDescriptor<?, ?>> earlier = storedId == function.id()
                ? Optional.of(function)
                : service.host()
                        .function(storedId)
                        .filter(it -> overloads && resultOf(it).equals(resultOf(function)));
        String first = "a call of " + stored.kind().function();
        if (earlier.isEmpty() || !stored.hasNameOf(added)) {
            return Optional.of(first + (stored.hasNameOf(added) ? " with another signature or version" : "")
                    + ", and this one is of " + function);
        }
        return stored.differenceTo(earlier.get(), added, call, service.host().valuesOf(function))
                .map(parameter -> first + " with other arguments (" + parameter + " differs)");
    }

    static String resultOf(FunctionDescriptor<?, ?> function) {
        return function.signature().substring(function.signature().lastIndexOf(')') + 1);
    }

    @Override
    public boolean signal(String id, String name, Object value) {
        return ask(new Request.Signal(id, name, Signals.stored(value, Signals.named(name))));
    }

    @Override
    public boolean send(String id, String topic, String key, Object value) {
        return ask(new Request.Send(id, topic, key, Signals.stored(value, Signals.named(topic))));
    }

    @Override
    public boolean sendOrStart(String id, String topic, String key, Object value, Call<?> call, Start start) {
        return ask(new Request.SendOrStart(
                newRoot(id, call, start), new Inbox.Sent(topic, key, Signals.stored(value, Signals.named(topic)))));
    }

    @Override
    public boolean reschedule(String id, Start start) {
        if (start.limit().isPresent()) {
            throw Errors.badValue(
                    "'" + id + "' keeps its limit when it is rescheduled; give a Start without limitedBy");
        } else if (start.progressTimeout().isPresent()) {
            throw Errors.badValue(
                    "'" + id + "' keeps its options when it is rescheduled; give a Start without progressTimeout");
        }
        return ask(new Request.Reschedule(id, Timing.of(start)));
    }

    @Override
    public boolean cancel(String id) {
        return ask(new Request.Cancel(id, OptionalLong.empty()));
    }

    private boolean ask(Request<Boolean> request) {
        return Requester.current(service).ask(request, Boolean.class, connection, answer -> answer);
    }
}
