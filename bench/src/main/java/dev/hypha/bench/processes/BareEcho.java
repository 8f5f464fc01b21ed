package dev.hypha.bench.processes;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.TempFolder;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/// Another JVM that returns 64 bytes over a Unix socket, with blocking reads on both sides.
final class BareEcho implements AutoCloseable {
    private static final int BYTES = 64;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);
    private final BenchJvm other;
    private final SocketChannel socket;

    BareEcho() throws IOException {
        try (TempFolder folder = TempFolder.create();
                ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Path path = folder.path().resolve("echo");
            server.bind(UnixDomainSocketAddress.of(path));
            other = BenchJvm.start(List.of(), BareEcho.class, path);
            socket = server.accept();
        }
    }

    public static void main(String[] args) throws IOException {
        try (SocketChannel parent = SocketChannel.open(UnixDomainSocketAddress.of(args[0]))) {
            for (ByteBuffer piece = ByteBuffer.allocateDirect(BYTES); parent.read(piece.clear()) >= 0; ) {
                parent.write(piece.flip());
            }
        }
    }

    void exchange() throws IOException {
        socket.write(bytes.clear());
        Figures.check("the length of the echo", BYTES, socket.read(bytes.clear()));
    }

    @Override
    public void close() throws IOException {
        other.close();
        socket.close();
    }
}
