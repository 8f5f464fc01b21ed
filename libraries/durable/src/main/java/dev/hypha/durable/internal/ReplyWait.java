package dev.hypha.durable.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.Message;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.durable.internal.store.Waits;
import dev.hypha.durable.internal.worker.Parent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Sends a message, and waits for its reply. It polls, because sender and worker may share nothing but the store.
record ReplyWait(Requester requester, String id, Inbox.Sent message) {
    private static final long PAUSE_MIN_NANOS = Duration.ofMillis(3).toNanos();
    private static final long PAUSE_MAX_NANOS = Duration.ofMillis(250).toNanos();

    // An unloaded parent runs again for each look.
    private static final long PARENT_PAUSE_MIN_MILLIS = 20;
    private static final long PARENT_PAUSE_MAX_MILLIS = 60_000;

    /// Returns the JSON of the reply, or empty if none came in time.
    Optional<String> ask(Duration timeout) throws InterruptedException {
        if (!requester.ask(new Request.Ask(id, message), Boolean.class)) {
            throw Errors.wrongState(
                    "'" + id + "' has not accepted the message '" + message.key()
                            + "': the key has another value, or the call has ended or closed its inbox. Use a new key, or sendOrStart");
        }
        Optional<Parent> parent = requester
                .service()
                .currentParent()
                .filter(it -> it.run().isHandedBack() || !it.run().isStopped());
        Optional<Answer> answer = awaitAsOwn(parent, timeout).answer();
        answer.flatMap(Answer::refusal).ifPresent(refusal -> {
            throw refusal.exception();
        });
        return answer.map(Answer::json);
    }

    /// The name of a stored answer is a hash of this text, so it is part of the format.
    private String subject() {
        return "the reply of '" + id + "' to the message '" + message.key() + "' of '" + message.topic() + "'";
    }

    private String reason() {
        return "awaits " + subject();
    }

    private Replies.Reply awaitIn(Parent parent, Duration timeout) throws InterruptedException {
        parent.begin(subject());
        parent.enterWait(reason());
        String question = parent.journal().question(subject());
        Optional<Answer> known = parent.journal().recall(question);
        if (known.isPresent()) {
            return known.get().orThrow(Replies.Reply.class);
        }
        // A worker of an earlier release may have sent the message, without a hold.
        var _ = parent.insisting(store -> {
            store.replies().hold(parent.run().claim().run(), id, message);
            return Optional.of(true);
        });
        Replies.Reply reply;
        while (true) {
            long seen = parent.run().notices();
            Waits.Wait deadline = parent.waits().deadline(question, timeout);
            reply = parent.insisting(_ -> Optional.of(read()));
            if (reply.answer().isPresent() || deadline.over()) {
                reply = last(reply);
                break;
            }
            long now = parent.storeTime();
            long waited = now - (deadline.expires() - Millis.of(timeout));
            long next = now + Math.clamp(waited / 4, PARENT_PAUSE_MIN_MILLIS, PARENT_PAUSE_MAX_MILLIS);
            parent.await(reason(), Wake.at(next).atTheLatest(deadline.expires()), seen);
        }
        parent.journal().keep(question, Answer.of(reply), true);
        parent.journal().storeForAttempt();
        return reply;
    }

    private Replies.Reply awaitAsOwn(Optional<Parent> parent, Duration timeout) throws InterruptedException {
        DurableService service = requester.service();
        try (var _ = parent.isPresent() ? service.awaitIn(parent.get(), id) : service.awaitOwn(id)) {
            return parent.isPresent() ? awaitIn(parent.get(), timeout) : await(timeout);
        }
    }

    private Replies.Reply await(Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        long longest = TimeUnit.NANOSECONDS.convert(timeout);
        return requester.service().waiting(reason(), () -> {
            while (true) {
                Replies.Reply reply = look();
                long waited = System.nanoTime() - began;
                if (reply.answer().isPresent() || waited >= longest) {
                    return last(reply);
                }
                TimeUnit.NANOSECONDS.sleep(
                        Math.min(longest - waited, Math.clamp(waited / 2, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS)));
            }
        });
    }

    /// A dead letter is an error only now, because it may still reply if an operator retries it in time.
    private Replies.Reply last(Replies.Reply reply) {
        if (!reply.deadLetter()) {
            return reply;
        }
        return new Replies.Reply(
                Optional.of(
                        Answer.refusing(
                                new DurableException(
                                        DurableException.Kind.CONFLICT,
                                        Message.DEAD_LETTER,
                                        "'" + id + "' is a dead letter, and has not replied to the message '"
                                                + message.key()
                                                + "', which stays sent. See 'hypha durable describe', retry the call, and ask again with the same key"))));
    }

    private Replies.Reply read() {
        return requester
                .service()
                .ask(
                        new Request.ReadReply(id, message.topic(), message.key()),
                        Replies.Reply.class,
                        requester.askers());
    }

    private Replies.Reply look() {
        try {
            return read();
        } catch (DurableException e) {
            if (!Watches.isPassing(e)) {
                throw e;
            }
            return new Replies.Reply(Optional.empty());
        }
    }
}
