package dev.hypha.transport;

import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(value = "hypha.shaded.io.netty.channel.epoll.Epoll#isAvailable", disabledReason = "there is no epoll")
class TcpEpollTest extends SocketContract {
    @Override
    Endpoint endpoint() {
        return new Endpoint.Tcp("127.0.0.1", 0);
    }

    @Override
    TransportOptions.Builder options() {
        return super.options().io(TransportOptions.Io.EPOLL);
    }
}
