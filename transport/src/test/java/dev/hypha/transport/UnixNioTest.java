package dev.hypha.transport;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("large")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
class UnixNioTest extends SocketContract {
    @TempDir
    Path directory;

    @Override
    Endpoint endpoint() {
        return new Endpoint.Unix(directory.resolve("hypha.sock"));
    }

    @Override
    TransportOptions.Builder options() {
        return super.options().io(TransportOptions.Io.NIO);
    }
}
