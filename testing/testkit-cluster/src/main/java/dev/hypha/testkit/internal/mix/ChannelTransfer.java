package dev.hypha.testkit.internal.mix;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/// Both ends of a channel from a child to its parent.
final class ChannelTransfer {
    private ChannelTransfer() {}

    /// Spawns the writer, and compares what arrives with its plan.
    static void read(TaskContext task, Plan writer, Reporter reporter) throws InterruptedException {
        byte[] expected = writer.channelContent();
        ByteBuffer arrived = ByteBuffer.allocate(expected.length + 1);
        try (ChannelReceiver channel = task.receive(name(writer))) {
            for (JoinHandle<?> child : new MixCaller(task.runtime()).spawn(writer)) {
                // On a thread of its own, as only the child's outcome tells that no writer will come.
                AtomicBoolean ended = new AtomicBoolean();
                Thread reader = Thread.startVirtualThread(() -> ended.set(readAll(channel, arrived)));
                try {
                    if (child.outcome() instanceof Outcome.Success && reader.join(Mix.GRACE)) {
                        int length = ended.get() ? expected.length : Math.min(expected.length, arrived.position());
                        reporter.require(
                                arrived.flip().equals(ByteBuffer.wrap(expected, 0, length)),
                                Invariant.VALUES,
                                "a channel delivered other bytes than were written");
                    }
                } finally {
                    reader.interrupt();
                }
            }
        }
    }

    /// @return false if the channel broke
    private static boolean readAll(ChannelReceiver channel, ByteBuffer target) {
        try {
            int read = 0;
            while (read >= 0 && target.hasRemaining()) {
                read = channel.read(target);
            }
            return true;
        } catch (ChannelException | IllegalStateException | InterruptedException e) {
            return false;
        }
    }

    static void write(TaskContext task, Plan writer) throws InterruptedException {
        byte[] content = writer.channelContent();
        int half = content.length / 2;
        try (ChannelSender channel = task.send(new ChannelAddress(task.caller(), name(writer)))) {
            channel.write(ByteBuffer.wrap(content, 0, half));
            channel.write(ByteBuffer.wrap(content, half, content.length - half));
        }
    }

    private static String name(Plan writer) {
        return writer.mix().seed() + "/" + writer.name();
    }
}
