package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.Message;
import dev.hypha.durable.internal.data.Answer;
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
        if (parent.history().reach(History.Operation.reply(takenBy.name())) != HistoryCursor.Known.STORED) {
            parent.change(store -> store.replies().add(takenBy, answer));
        }
        parent.done();
    }

    @Override
    public String toString() {
        return "message '" + key + "'";
    }
}
