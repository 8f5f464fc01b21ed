package dev.hypha.durable.internal;

import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.security.Identity;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/// Answers the questions of the [Relay]s of other nodes. Thread safe.
final class Responder {
    static final String UNREADABLE = "the worker cannot read a request about durable calls";

    private static final int ANSWERING_MAX = 1_024;
    private static final int ASKERS_MAX = 16;

    /// Far longer than an asker repeats a question.
    private static final Duration ORDER_KEPT = Duration.ofMinutes(1);

    /// Long enough for a copy that has crossed the answer, which could bring back a call that was deleted since.
    private static final Duration CHANGE_KEPT = Duration.ofSeconds(2);

    private final NodeBridge node;
    private final Function<List<Identity>, Desk> desks;
    private final Semaphore answering = new Semaphore(ANSWERING_MAX);
    private final SeenQuestions seen = new SeenQuestions();

    /// @param desks opens this node's desk for the given askers
    Responder(NodeBridge node, Function<List<Identity>, Desk> desks) {
        this.node = node;
        this.desks = desks;
    }

    /// Called on an event loop.
    void asked(PeerInfo from, long number, byte[] message) {
        var key = new SeenQuestions.Key(from.identity(), from.hello().incarnation(), number);
        if (!seen.begin(key)) { // one that is still under way sends its answer itself
            seen.answerOf(key).ifPresent(answer -> send(from, answer));
        } else if (answering.tryAcquire()) {
            Thread.startVirtualThread(() -> answer(from, key, message));
        } else {
            // A refusal is final for the asker, so a copy of the question must get the same one.
            byte[] refusal = encode(
                    key,
                    Answer.refusing(
                            Errors.unavailable("the worker has more than " + ANSWERING_MAX + " open requests")));
            seen.end(key, refusal, CHANGE_KEPT);
            send(from, refusal);
        }
    }

    private void answer(PeerInfo from, SeenQuestions.Key key, byte[] message) {
        Duration kept = Duration.ZERO;
        Answer answer;
        try {
            Relay.Question question = Json.read(Messages.text(message), Relay.Question.class);
            if (question.request().effect() != Request.Effect.READS) {
                kept = question.request().isOrder() ? ORDER_KEPT : CHANGE_KEPT;
            }
            answer = Answer.of(question.request().at(desks.apply(askers(question, from.identity()))));
        } catch (DurableException e) {
            answer = Answer.refusing(e);
        } catch (RuntimeException e) {
            answer = Answer.refusing(Errors.badValue(
                    UNREADABLE + " (" + e + "); give it the same release of Hypha as this client, or a later one"));
        } finally {
            answering.release();
        }
        byte[] encoded = encode(key, answer);
        seen.end(key, encoded, kept);
        send(from, encoded);
    }

    private static List<Identity> askers(Relay.Question question, Identity peer) {
        if (question.askers().size() > ASKERS_MAX) {
            throw new IllegalArgumentException("it names more than " + ASKERS_MAX + " callers");
        }
        return Stream.concat(question.askers().stream().map(Identity::new), Stream.of(peer))
                .distinct()
                .toList();
    }

    private static byte[] encode(SeenQuestions.Key key, Answer answer) {
        return Messages.of(Messages.ANSWER, key.number(), Json.write(answer));
    }

    private void send(PeerInfo to, byte[] answer) {
        boolean unusedSent = node.send(DurableLibrary.SECTION, to.hello().node(), answer);
    }
}
