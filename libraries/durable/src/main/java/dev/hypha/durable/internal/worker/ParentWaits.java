package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.Event;
import dev.hypha.durable.Message;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Lets a function wait for times, signals and messages.
public record ParentWaits(Parent parent, Run run) {
    public void sleep(String name, Duration duration) throws InterruptedException {
        parent.begin("sleep", name);
        var _ = untilOver(reach(Waits.Kind.SLEEP, name), duration, List.of(), "sleeps in '" + name + "'");
        parent.done();
    }

    /// Waits for a signal.
    ///
    /// @param topic the messages of which the next becomes the signal's value
    public <T> Optional<T> await(String name, Optional<String> topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        return await(name, topic, type, timeout, false);
    }

    /// Waits for a message that can be answered. Those of another type are refused.
    public <T> Optional<Message<T>> nextMessage(String name, String topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        Optional<T> value = await(name, Optional.of(topic), type, timeout, true);
        Waits.Key wait = key(Waits.Kind.SIGNAL, name);
        return value.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReceivedMessage<>(parent, wait, messageKey(wait), value.get()));
    }

    private String messageKey(Waits.Key wait) throws InterruptedException {
        return parent.insisting(store -> Optional.of(store.replies().keyOf(wait).orElse("")));
    }

    public boolean closeInbox() throws InterruptedException {
        return parent.inboxClosing().close();
    }

    private <T> Optional<T> await(
            String name, Optional<String> topic, Class<T> type, Duration timeout, boolean refusesUnreadable)
            throws InterruptedException {
        List<Event> events = topic.map(Event::message).stream().toList();
        parent.begin("signal", name);
        Waits.Key key = key(Waits.Kind.SIGNAL, name);
        var _ = parent.history().reach(key.operation(), topic);
        String reason =
                topic.map(it -> "awaits a message of '" + it + "' as '").orElse("awaits the signal '") + name + "'";
        Waits.Wait wait;
        Optional<T> value;
        do {
            wait = untilOver(key, timeout, events, reason);
            value = wait.over() ? Optional.empty() : read(key, wait, type, refusesUnreadable);
        } while (value.isEmpty() && !wait.over());
        parent.done();
        return value;
    }

    public Optional<Event> awaitFirst(String name, Duration timeout, List<Event> events) throws InterruptedException {
        events.forEach(each -> Names.text("the name of an event", each.name()));
        parent.begin("wait", name);
        Optional<Event> first = untilOver(
                        reach(Waits.Kind.FIRST, name),
                        timeout,
                        events,
                        "awaits in '" + name + "' the first of " + events)
                .value()
                .map(json -> Json.read(json, Event.class));
        if (first.isPresent() && !events.contains(first.get())) {
            throw parent.block("the wait '" + name + "' has ended with " + first.get()
                    + ", which this code does not wait for. Deploy code that does");
        }
        parent.done();
        return first;
    }

    /// Begins or reads the time limit of a wait for a call.
    public Waits.Wait deadline(String question, Duration timeout) throws InterruptedException {
        return parent.insisting(
                store -> store.waits().check(key(Waits.Kind.DEADLINE, question), Millis.of(timeout), List.of()));
    }

    private Waits.Key reach(Waits.Kind kind, String name) throws InterruptedException {
        Waits.Key key = key(kind, name);
        var _ = parent.history().reach(key.operation());
        return key;
    }

    private Waits.Key key(Waits.Kind kind, String name) {
        return new Waits.Key(run.runId(), kind, name);
    }

    private Waits.Wait untilOver(Waits.Key key, Duration timeout, List<Event> events, String reason)
            throws InterruptedException {
        parent.enterWait(reason);
        parent.journal().store();
        while (true) {
            long seen = run.notices();
            Waits.Wait wait = parent.insisting(store -> store.waits().check(key, Millis.of(timeout), events));
            if (wait.over() || wait.value().isPresent()) {
                boolean hasValue = key.kind() == Waits.Kind.SIGNAL && !wait.over();
                parent.inboxClosing().waited(names(events, Event.Kind.MESSAGE), timeout, hasValue);
                return wait;
            }
            parent.published().store();
            List<String> signals =
                    key.kind() == Waits.Kind.SIGNAL ? List.of(key.name()) : names(events, Event.Kind.SIGNAL);
            parent.await(
                    Wake.withEnd(reason, wait.expires()),
                    Wake.of(wait.expires(), signals, names(events, Event.Kind.MESSAGE), stepsAmong(events)),
                    seen);
        }
    }

    /// The numbers of the steps whose ends are among some events.
    public List<Long> stepsAmong(List<Event> events) {
        return names(events, Event.Kind.STEP).stream()
                .map(parent.steps()::numberOf)
                .toList();
    }

    private static List<String> names(List<Event> events, Event.Kind kind) {
        return events.stream()
                .filter(each -> each.kind() == kind)
                .map(Event::name)
                .toList();
    }

    /// Returns empty if the signal was replaced meanwhile, or is refused.
    private <T> Optional<T> read(Waits.Key key, Waits.Wait wait, Class<T> type, boolean refusesUnreadable)
            throws InterruptedException {
        String json = wait.value().orElseThrow();
        parent.hasRead(json.length());
        T value;
        try {
            value = Json.read(json, type);
        } catch (IllegalArgumentException e) {
            if (wait.state() == Waits.State.READ) {
                throw parent.block("the signal '" + key.name() + "', which an earlier run has read, is no "
                        + type.getName() + " any more. Deploy code that can read it");
            }
            if (refusesUnreadable) {
                DurableException refusal = ReceivedMessage.refusal(
                        run, messageKey(key), "it is no " + type.getName() + ". Send the right value under a new key");
                parent.change(store -> store.replies().skip(key, Answer.refusing(refusal)));
                run.warnings().refused(refusal);
                return Optional.empty();
            }
            throw unreadable(key, wait, type, String.valueOf(e.getMessage()));
        }
        if (wait.state() == Waits.State.UNREADABLE) {
            throw unreadable(key, wait, type, "an earlier run could not read it");
        }
        boolean isSettled = wait.state() == Waits.State.READ || wait.state() == Waits.State.CONFIRMED;
        Optional<String> doubt = isSettled ? Optional.empty() : Signals.misspelling(json, value);
        boolean blocks =
                doubt.isPresent() && (run.context().rules().strictSignals() || wait.state() == Waits.State.DOUBTED);
        if (!mark(key, wait, blocks ? Waits.State.DOUBTED : Waits.State.READ)) {
            return Optional.empty();
        } else if (blocks) {
            throw parent.block(
                    "the signal '" + key.name() + "' has the field " + doubt.get()
                            + ". Send a signal of that name, also if it came as a message: corrected, or unchanged if it is right");
        }
        doubt.ifPresent(it -> run.warnings().doubted(run.claim(), key.name(), it));
        return Optional.of(value);
    }

    private boolean mark(Waits.Key key, Waits.Wait wait, Waits.State state) throws InterruptedException {
        return parent.insisting(store -> Optional.of(store.waits().mark(key, wait, state)));
    }

    /// The function may catch this. If it lets it escape, the [SagaGuard] decides.
    private DurableException unreadable(Waits.Key key, Waits.Wait wait, Class<?> type, String why)
            throws InterruptedException {
        var signal = new SagaGuard.BadSignal(
                key,
                new Waits.Wait(wait.expires(), wait.value(), Waits.State.UNREADABLE),
                Signals.named(key.name()) + " is no " + type.getName() + ": " + why);
        if (wait.state() == Waits.State.DOUBTED) {
            throw parent.block(signal.advice());
        }
        var _ = mark(key, wait, Waits.State.UNREADABLE);
        parent.couldNotRead(signal);
        return Errors.badValue(signal.problem()
                + ". When the call has failed, send the signal again with the right value, and retry the call");
    }
}
