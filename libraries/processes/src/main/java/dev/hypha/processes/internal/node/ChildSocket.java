package dev.hypha.processes.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.processes.internal.link.Link;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.processes.internal.link.MessageWriter;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The node's end of the two links to a child. Their socket is in a folder that only this user can enter.
final class ChildSocket implements AutoCloseable {
    /// Systems allow little more for the path of a socket.
    private static final int FOLDER_BYTES_MAX = 95;

    private static final int LINKS = 2;

    private final ValueCodec values;
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final List<Link> links = new CopyOnWriteArrayList<>();
    private @Nullable Path shortFolder;

    ChildSocket(ValueCodec values) throws IOException {
        this.values = values;
    }

    /// Returns where the child is to connect.
    Path listenIn(Path folder) throws IOException {
        if (folder.toString().getBytes(UTF_8).length > FOLDER_BYTES_MAX) {
            Path tmp = Path.of("/tmp");
            shortFolder = Files.isWritable(tmp)
                    ? Files.createTempDirectory(tmp, "hypha-")
                    : Files.createTempDirectory("hypha-");
        }
        Path path = Objects.requireNonNullElse(shortFolder, folder).resolve("socket");
        server.bind(UnixDomainSocketAddress.of(path)).configureBlocking(false);
        return path;
    }

    /// Waits for the child, and returns whether it has connected.
    boolean accept(Duration patience) throws IOException, InterruptedException {
        while (links.size() < LINKS) {
            try (Selector acceptable = Selector.open()) {
                server.register(acceptable, SelectionKey.OP_ACCEPT);
                if (!Link.await(acceptable, patience)) {
                    return false;
                }
            }
            links.add(new Link(server.accept(), values));
        }
        stopListening();
        return true;
    }

    ByteBuffer encode(Message.Kind kind, Consumer<MessageWriter> body) {
        return MessageWriter.encode(kind, values, body);
    }

    Link requests() {
        return links.getFirst();
    }

    /// Sends a message that the child reads while its function runs.
    void notice(Message.Kind kind, Consumer<MessageWriter> body) throws IOException, InterruptedException {
        links.getLast().write(encode(kind, body));
    }

    private void stopListening() {
        try (server) {
            if (shortFolder != null) {
                NodeFolder.deleteTree(shortFolder);
            }
        } catch (IOException e) {
            // At most an empty file stays.
        }
    }

    @Override
    public void close() {
        stopListening();
        links.forEach(Link::close);
    }
}
