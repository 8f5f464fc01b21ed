package dev.hypha.cli.internal.run.keeper;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Writes to a carrier on a thread of its own, because a link that hangs blocks each write. Senders bound what they
/// have not seen confirmed. Thread safe.
final class CarrierWriter {
    interface Line {
        void writeTo(OutputStream out) throws IOException;
    }

    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
    private volatile boolean isOpen = true;

    CarrierWriter(OutputStream carrier) {
        StreamThread.start("write", () -> {
            OutputStream out = new BufferedOutputStream(carrier, 2 * Packet.DATA_MAX);
            try {
                while (isOpen) {
                    lines.take().writeTo(out);
                    if (lines.isEmpty()) {
                        out.flush();
                    }
                }
                out.close(); // not after a failure: a socket would take a farewell with it that is still to be read
            } finally {
                isOpen = false;
                lines.clear();
            }
        });
    }

    /// Drops the line if the carrier has ended, which its reader finds too.
    void send(Line line) {
        if (isOpen) {
            lines.add(line);
        }
    }

    /// Closes the stream behind the lines that wait.
    void close() {
        send(_ -> isOpen = false);
    }
}
