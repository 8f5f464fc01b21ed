package dev.hypha.blobs.internal;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.Reply.Status;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Sends a blob to the first of some workers that takes it. Senders push, because nobody can call a client or a node
/// that drains.
record Upload(Workers workers, Offer offer, long bytes, Pieces pieces) {
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// How an upload has ended.
    ///
    /// @param reply `REFUSED` if any worker has refused and none keeps it; `ABSENT` if none has answered
    /// @param keeper the worker that keeps the value
    record Result(Reply reply, Optional<NodeId> keeper) {}

    /// The workers for the next attempt.
    interface Candidates {
        List<NodeId> get() throws InterruptedException;
    }

    /// Begins anew after a break, as long as a connection has a grace or its worker is replaced.
    Reply throughBreaks(Candidates next) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            List<NodeId> candidates = next.get();
            Reply reply = toFirstOf(candidates).reply();
            if (reply.status() != Status.ABSENT || candidates.isEmpty()) {
                return reply;
            }
            Thread.sleep(PAUSE); // a call may fail before the node's view shows why
            Duration failing = Duration.ofNanos(System.nanoTime() - begun);
            if (!(workers.isAnyAbsent() || workers.maySoonBeAbsent(failing) || workers.areBeingReplaced(candidates))) {
                return reply;
            }
        }
    }

    /// @throws IOException if the pieces cannot be read
    Result toFirstOf(List<NodeId> candidates) throws IOException, InterruptedException {
        Reply worst = new Reply(Status.ABSENT, "no worker is connected; start one");
        for (NodeId worker : candidates) {
            Reply reply = to(worker);
            if (reply.status() != Status.REFUSED && reply.status() != Status.ABSENT) {
                return new Result(reply, Optional.of(worker).filter(_ -> reply.status() == Status.KEPT));
            }
            worst = worst.status() == Status.REFUSED ? worst : reply;
        }
        return new Result(worst, Optional.empty());
    }

    private Reply to(NodeId worker) throws IOException, InterruptedException {
        Reply begun = await(workers.ask(worker, BlobFunctionsCalls.offer(offer).within(Workers.QUESTION)));
        if (begun.status() != Status.GO_ON) {
            return begun;
        }
        Deque<JoinHandle<Reply>> sent = new ArrayDeque<>();
        try {
            for (long offset = 0; offset < bytes || !sent.isEmpty(); ) {
                if (offset < bytes && sent.size() < Pieces.WINDOW) {
                    var write = BlobFunctionsCalls.write(begun.text(), offset, pieces.read(offset));
                    sent.add(workers.ask(worker, write.within(Pieces.TIMEOUT)));
                    offset += Pieces.BYTES;
                } else {
                    Reply written = await(sent.remove());
                    if (written.status() != Status.GO_ON) {
                        return written;
                    }
                }
            }
        } finally {
            sent.forEach(JoinHandle::cancel);
        }
        // Without a deadline: the worker first sends the blob to a second one.
        return await(workers.ask(worker, BlobFunctionsCalls.finish(begun.text())));
    }

    private static Reply await(JoinHandle<Reply> handle) throws InterruptedException {
        return switch (handle.outcome()) {
            case Outcome.Success(var reply) -> reply;
            case Outcome.Failed(var _, var failure) ->
                new Reply(failure instanceof Failure.Denied ? Status.REFUSED : Status.ABSENT, failure.message());
        };
    }
}
