package dev.hypha.processes.internal.child;

import dev.hypha.core.internal.children.ParentWatch;
import dev.hypha.processes.internal.link.Link;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.processes.internal.link.Message.Kind;
import dev.hypha.processes.internal.link.MessageWriter;
import dev.hypha.spi.ValueCodec;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

/// The node, as its child reaches it. It listens only from a request to its answer. Any thread may send.
final class Parent {
    private final ValueCodec values;
    private final ParentWatch watch;
    private final Link requests;
    private final Link notices;
    private volatile boolean listens;

    Parent(Path socket, ValueCodec values, ParentWatch watch) throws IOException {
        this.values = values;
        this.watch = watch;
        this.requests = new Link(SocketChannel.open(UnixDomainSocketAddress.of(socket)), values);
        this.notices = new Link(SocketChannel.open(UnixDomainSocketAddress.of(socket)), values);
    }

    Message nextRequest() throws IOException {
        Message request = requests.take();
        listens = request.kind() != Kind.END;
        return request;
    }

    Message nextNotice() throws IOException {
        return notices.take();
    }

    ByteBuffer encode(Kind kind, Consumer<MessageWriter> body) {
        return MessageWriter.encode(kind, values, body);
    }

    /// Sends a message about the current request.
    ///
    /// @return false if there is none
    synchronized boolean tell(Kind kind, Consumer<MessageWriter> body) {
        if (!listens) {
            return false;
        }
        write(encode(kind, body));
        return true;
    }

    void askForReplacement(String why) {
        tell(Kind.WORN, out -> out.writeString(why));
    }

    synchronized void answer(ByteBuffer message) {
        listens = false;
        write(message);
    }

    private void write(ByteBuffer message) {
        try {
            requests.write(message);
        } catch (InterruptedException e) {
            write(message);
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            watch.halt();
        }
    }
}
