package dev.hypha.cli.internal.run.keeper;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/// One end of one carrier between the command and a keeper: its notes, and the connections in its [Tunnel]. One thread
/// reads; the other methods are thread safe, and never wait for the link.
public final class CarrierSession implements AutoCloseable {
    private final CarrierWriter writer;
    private final Tunnel tunnel;
    private final CarrierReader reader;

    private CarrierSession(InputStream in, OutputStream out, boolean isKeeper, Runnable whenHeard) {
        writer = new CarrierWriter(out);
        tunnel = new Tunnel(writer, isKeeper);
        reader = new CarrierReader(in, packet -> {
            whenHeard.run();
            tunnel.take(packet);
        });
    }

    /// The command's end, at which the host can open no connection.
    ///
    /// @param whenHeard runs for each packet, since notes may wait behind many
    public static CarrierSession ofCommand(InputStream in, OutputStream out, Runnable whenHeard) {
        return new CarrierSession(in, out, false, whenHeard);
    }

    static CarrierSession ofKeeper(InputStream in, OutputStream out, Runnable whenHeard) {
        return new CarrierSession(in, out, true, whenHeard);
    }

    /// Waits for the next note, and serves the tunnel meanwhile.
    ///
    /// @param others gets what the host prints beside the keeper
    /// @throws IOException if the carrier has ended
    public Note read(OutputStream others) throws IOException {
        return reader.next(others);
    }

    public void send(Note note) {
        writer.send(note::writeTo);
    }

    /// Joins a socket to a new one from the keeper to its worker. It is closed when either ends, or this session.
    public void forward(Socket socket, Endpoint.Tcp worker) {
        tunnel.open(socket, worker);
    }

    /// Ends the connections, and then the output behind what was sent.
    @Override
    public void close() {
        tunnel.close();
        writer.close();
    }
}
