package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.CoordinationException.Kind;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.client.Routes;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.internal.state.Action;
import dev.hypha.spi.internal.Durations;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;

/// Repeats questions until their member answers, also across its restarts. Thread safe.
final class MemberRoutes implements Routes {
    static final String NO_QUORUM = "the members with more than two thirds of the weight do not answer it";
    private static final Duration PAUSE = Duration.ofMillis(100);

    /// Each program begins elsewhere, because equal ids would share an outcome.
    private static final AtomicLong IDS = new AtomicLong(new SecureRandom().nextLong());

    private final String ledger;
    private final MemberLink link;
    private final AtomicLong outcomesSeen = new AtomicLong();
    private final Map<Long, CompletableFuture<?>> proposing = new ConcurrentHashMap<>();
    private volatile boolean closed;

    MemberRoutes(String ledger, MemberLink link) {
        this.ledger = ledger;
        this.link = link;
    }

    static Question.Act act(Action action) {
        return new Question.Act(IDS.incrementAndGet(), Optional.empty(), action);
    }

    /// Returns a final answer, which may be a refusal.
    Answer ask(Question first, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        long seenBefore = outcomesSeen.get();
        Question question = first;
        String why = "no node of this cluster is its member; start one with 'hypha ledger run'";
        for (long left = timeout.toNanos(); left > 0 && !closed; left = end - System.nanoTime()) {
            Optional<Answer> answer = link.ask(question, Duration.ofNanos(left).plusMillis(1));
            if (answer.isPresent() && answer.get() instanceof Answer.Away away) {
                why = "its member has not answered, as " + away.why()
                        + ". A write may still take effect; see 'hypha ledger status'" + adviceFor(first);
                if (first instanceof Question.Act act) {
                    question = new Question.Act(act.id(), Optional.of(seenBefore), act.action());
                }
            } else if (answer.isPresent()) {
                if (answer.get() instanceof Answer.Decided decided) {
                    outcomesSeen.accumulateAndGet(decided.outcomes(), Math::max);
                }
                return answer.get();
            }
            Thread.sleep(PAUSE);
        }
        return new Answer.Decided(
                closed
                        ? closedResult()
                        : new Result.Refused(
                                Kind.UNAVAILABLE,
                                "the ledger " + ledger + " was not reached within " + Durations.text(timeout) + ": "
                                        + why),
                0);
    }

    private static String adviceFor(Question question) {
        return switch (question) {
            case Question.Act(var _, var _, Action.Pay pay) ->
                ". It is safe to repeat the payment with the id '" + pay.id() + "'";
            case Question.Act(var _, var _, Action.Transfer _), Question.Act(var _, var _, Action.Send _) ->
                ". Look at 'hypha ledger history' before you pay again; a payment with an id is safe to repeat";
            default -> "";
        };
    }

    private Result closedResult() {
        return new Result.Refused(Kind.CLOSED, "the runtime of the ledger " + ledger + " is closed");
    }

    private CompletableFuture<Reply> inBackground(Question question, Duration timeout) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Thread asker = Thread.ofVirtual().inheritInheritableThreadLocals(false).start(() -> {
            try {
                reply.complete(Reply.of(((Answer.Decided) ask(question, timeout)).result()));
            } catch (InterruptedException e) {
                reply.cancel(false);
            } catch (CoordinationException e) {
                reply.complete(Reply.of(new Result.Refused(
                        e.kind(), String.valueOf(e.getMessage()).split(" ", 2)[1])));
            } catch (RuntimeException e) {
                reply.complete(
                        Reply.of(closed ? closedResult() : new Result.NotPossible(String.valueOf(e.getMessage()))));
            }
        });
        var _ = reply.whenComplete((_, cancelled) -> {
            if (cancelled != null) {
                asker.interrupt();
            }
        });
        return reply;
    }

    /// A caller that gives up does not stop its command, so that [#afterEarlierProposals] can wait for it.
    @Override
    public CompletableFuture<Reply> propose(Command command, boolean votes, Duration timeout) {
        Question.Act act = act(new Action.Operate(command));
        CompletableFuture<Reply> reply = inBackground(act, timeout);
        proposing.put(act.id(), reply);
        return reply.whenComplete((_, _) -> proposing.remove(act.id()));
    }

    @Override
    public CompletableFuture<Reply> read(Query query, Reads reads, Duration timeout) {
        return inBackground(new Question.Read(query), timeout);
    }

    @Override
    public CompletableFuture<Reply> send(IntUnaryOperator group, Request.Action action, Duration timeout) {
        Request.Read read = (Request.Read) action; // the other actions are about replicas of Raft
        return read(read.query(), Reads.LINEARIZABLE, timeout);
    }

    @Override
    public CompletableFuture<?> afterEarlierProposals() {
        return Exchange.all(List.copyOf(proposing.values()));
    }

    @Override
    public int groups() {
        return 1;
    }

    @Override
    public RuntimeException notPossible(String message) {
        return new LedgerException(message);
    }

    void close() {
        closed = true;
    }
}
