package dev.hypha.transport;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Tag("large")
@EnabledIf(value = "hypha.shaded.io.netty.channel.epoll.Epoll#isAvailable", disabledReason = "there is no epoll")
class UnixEpollTest extends SocketContract {
    @TempDir
    Path directory;

    @Override
    Endpoint endpoint() {
        return new Endpoint.Unix(directory.resolve("hypha.sock"));
    }

    @Override
    TransportOptions.Builder options() {
        return super.options().io(TransportOptions.Io.EPOLL);
    }
}
