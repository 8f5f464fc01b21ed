package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Makes blocking requests for one view of the coordination, and turns refusals into exceptions.
///
/// @param observer receives the course of proposals
public record Requester(Routes router, Duration timeout, Optional<Consumer<ProposalEvent>> observer) {

    Result propose(Command command) throws InterruptedException {
        checkInterrupt();
        observer.ifPresent(it -> it.accept(new ProposalEvent.Proposed(command.space())));
        Reply.Decided decided = (Reply.Decided) await(router.propose(command, observer.isPresent(), timeout));
        observer.ifPresent(it -> report(decided, it));
        return possible(decided);
    }

    private static void report(Reply.Decided decided, Consumer<ProposalEvent> observer) {
        decided.votes().forEach(observer);
        if (decided.index() > 0) {
            observer.accept(new ProposalEvent.Committed(decided.index()));
        }
        if (decided.result() instanceof Result.Refused(var kind, String why)) {
            observer.accept(new ProposalEvent.Refused(kind, why));
        }
    }

    Result read(Query query, Reads reads) throws InterruptedException {
        checkInterrupt();
        return possible(await(router.read(query, reads, timeout)));
    }

    /// Sends an operator's order to the leader of one group.
    void order(int group, Request.Action action) throws InterruptedException {
        Result unusedValues =
                read(new Query.Get(Spaces.SYSTEM, "-"), Reads.LINEARIZABLE); // learns the number of groups
        if (group < 0 || group >= router.groups()) {
            throw new IllegalArgumentException(
                    "there is no group " + group + "; the numbers are 0 to " + (router.groups() - 1));
        }
        Result unusedDone = accepted(await(router.send(_ -> group, action, timeout)));
    }

    /// Sends the same request to every group.
    List<Reply> askAllGroups(Request.Action action) throws InterruptedException {
        List<Reply> replies = new ArrayList<>(List.of(await(router.send(_ -> 0, action, timeout))));
        for (var each : IntStream.range(1, router.groups())
                .mapToObj(group -> router.send(_ -> group, action, timeout))
                .toList()) {
            replies.add(await(each));
        }
        return replies;
    }

    private Result possible(Reply reply) {
        if (((Reply.Decided) reply).result() instanceof Result.NotPossible(String message)) {
            throw router.notPossible(message);
        }
        return accepted(reply);
    }

    static Result accepted(Reply reply) {
        Result result = ((Reply.Decided) reply).result();
        if (result instanceof Result.Refused(var kind, String why)) {
            throw new CoordinationException(kind, why);
        } else if (result instanceof Result.NotPossible(String message)) {
            throw new IllegalStateException(message);
        }
        return result;
    }

    private static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static Reply await(CompletableFuture<Reply> reply) throws InterruptedException {
        try {
            return Exchange.await(reply);
        } finally {
            reply.cancel(false);
        }
    }
}
