package dev.hypha.graph.internal.cluster;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.TaskContext;
import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.WorkerStart;
import dev.hypha.graph.internal.Links;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Links over the runtime's channels, one in each direction between any two workers. The channels' credit limits the
/// data in transit. Each worker reads from all others while it writes, so that no two workers wait for each other's
/// credit.
public final class ChannelLinks implements Links {
    private final int worker;
    private final List<Peer> peers = new ArrayList<>();
    private final LongAdder received = new LongAdder();
    /// The bytes of the last exchange, until the worker has processed them.
    private volatile long inWork;

    private record Peer(
            int worker, ChannelSender sender, ChannelReceiver receiver, ColumnWriter writer, ColumnReader reader) {}

    private ChannelLinks(int worker) {
        this.worker = worker;
    }

    /// Opens the channels; the other workers may not have opened theirs yet.
    public static ChannelLinks open(TaskContext task, WorkerStart start) {
        ChannelLinks links = new ChannelLinks(start.worker());
        for (int other = 0; other < start.nodes().size(); other++) {
            if (other != start.worker()) {
                int from = other;
                ChannelReceiver receiver = task.receive(
                        WorkerChannels.data(start, other, start.worker()).name());
                ChannelSender sender = task.send(WorkerChannels.data(start, start.worker(), other));
                ColumnReader reader = access().reader(target -> {
                    int read = receiver.read(target);
                    if (read < 0) {
                        throw new ChannelException("HYP-GRAPH-003 worker " + from + " has ended");
                    }
                    links.received.add(read);
                    return read;
                });
                links.peers.add(new Peer(other, sender, receiver, access().writer(sender::write), reader));
            }
        }
        return links;
    }

    @Override
    public void exchange(Sender sender, Receiver receiver) throws IOException, InterruptedException {
        processed();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Thread self = Thread.currentThread();
        List<Thread> listeners = new ArrayList<>();
        for (Peer peer : peers) {
            listeners.add(Thread.ofVirtual()
                    .name("graph-listener-" + peer.worker())
                    .start(() -> {
                        try {
                            receiver.from(peer.worker(), peer.reader());
                        } catch (InterruptedException e) {
                            // Another thread of this exchange has failed.
                        } catch (IOException | RuntimeException | Error e) {
                            if (failure.compareAndSet(null, e)) {
                                self.interrupt();
                            }
                        }
                    }));
        }
        try {
            for (Peer peer : peers) {
                sender.to(peer.worker(), peer.writer());
            }
            for (Thread listener : listeners) {
                listener.join();
            }
        } catch (InterruptedException e) {
            if (failure.get() == null) {
                throw e;
            }
        } finally {
            listeners.forEach(Thread::interrupt);
        }
        if (failure.get() != null) {
            // A listener may have interrupted this thread after it had stopped waiting.
            Thread.interrupted();
            rethrow(failure.get());
        }
        inWork = received.sumThenReset();
    }

    private void rethrow(@Nullable Throwable failure) throws IOException {
        switch (failure) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new IllegalStateException("worker " + worker + " cannot listen", failure);
        }
    }

    /// What other workers have sent, and this one has not processed. For any thread.
    long backlog() {
        return inWork
                + peers.stream().mapToLong(peer -> peer.receiver().unread()).sum();
    }

    void processed() {
        inWork = 0;
    }

    @Override
    public long bytesSent() {
        return peers.stream().mapToLong(peer -> access().bytes(peer.writer())).sum();
    }

    @Override
    public void close() {
        for (Peer peer : peers) {
            peer.sender().close();
            peer.receiver().close();
        }
    }
}
