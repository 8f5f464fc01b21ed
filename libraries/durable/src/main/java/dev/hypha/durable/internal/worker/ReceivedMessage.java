package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.Message;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.ReplyComparison;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Waits;
import java.util.Optional;

/// The [Message] that a wait has taken.
record ReceivedMessage<T>(Parent parent, Waits.Key takenBy, String key, T value) implements Message<T> {
    static DurableException refusal(Run run, String key, String reason) {
        return new DurableException(
                DurableException.Kind.CONFLICT,
                Message.REFUSED,
                "'" + run.claim().id() + "' has refused the message '" + key + "': " + reason);
    }

    @Override
    public void reply(Object reply) throws InterruptedException {
        answer(new Answer(Signals.stored(reply, "the reply to '" + key + "'"), Optional.empty()));
    }

    @Override
    public void refuse(String reason) throws InterruptedException {
        answer(Answer.refusing(refusal(parent.run(), key, reason)));
    }

    private void answer(Answer answer) throws InterruptedException {
        if (parent.run()
                .context()
                .host()
                .currentRun()
                .filter(parent.run()::equals)
                .isEmpty()) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-012",
                    "the message '" + key + "' is answered on another thread; do that on the thread of its workflow");
        }
        parent.begin("reply", takenBy.name());
        parent.journal().storeBeforeChange();
        HistoryCursor.Known known = parent.history().reach(History.Operation.reply(takenBy.name()));
        if (known != HistoryCursor.Known.NEW) {
            Optional<String> stored =
                    parent.insisting(store -> Optional.of(store.history().replyOf(takenBy)));
            if (stored.isPresent()) {
                compare(stored.get(), answer);
            }
        }
        if (known != HistoryCursor.Known.STORED) {
            parent.change(store -> store.replies().add(takenBy, answer));
        }
        parent.done();
    }

    /// The reason names no value, which operators may not see.
    private void compare(String storedJson, Answer given) throws InterruptedException {
        Answer stored;
        ReplyComparison comparison;
        try {
            stored = Json.read(storedJson, Answer.class);
            comparison = ReplyComparison.of(stored, given);
        } catch (IllegalArgumentException e) {
            throw parent.block("the stored reply to the " + this + " is damaged. Restore it, or cancel the call");
        }
        if (comparison == ReplyComparison.DIFFERENT
                && !parent.run().context().rules().strictReplay()) {
            parent.run().warnings().answeredDifferently(parent.run().claim(), key);
        } else if (comparison != ReplyComparison.SAME) {
            String now = comparison == ReplyComparison.DIFFERENT
                    ? "answers differently, and durable.strict-replay is set"
                    : given.refusal().isPresent() ? "refuses" : "accepts";
            String change = (stored.refusal().isPresent() ? "refused the " : "replied to the ") + this
                    + ", which this code " + now;
            Optional<String> why = parent.codeCheck()
                    .judge(new Mismatch(
                            "in '" + takenBy.name() + "' it has " + change,
                            "Deploy code that gives the same answer there, and put the change under Durable.patched"));
            if (why.isPresent()) {
                throw parent.block(why.get());
            }
        }
    }

    @Override
    public String toString() {
        return "message '" + key + "'";
    }
}
