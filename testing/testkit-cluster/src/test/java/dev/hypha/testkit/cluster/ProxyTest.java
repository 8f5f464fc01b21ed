package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.transport.Endpoint;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it takes all threads that run virtual threads")
@Timeout(60)
class ProxyTest {
    private volatile boolean isOver;

    @Test
    void bytesPassWhileAllVirtualThreadsCompute() throws Exception {
        Endpoint any = new Endpoint.Tcp("127.0.0.1", 0);
        int carriers = Runtime.getRuntime().availableProcessors();
        CountDownLatch computing = new CountDownLatch(carriers);
        try (ServerSocketChannel node = Sockets.listen(any)) {
            for (int each = 0; each < carriers; each++) {
                Thread.startVirtualThread(() -> {
                    computing.countDown();
                    while (!isOver) {
                        Thread.onSpinWait();
                    }
                });
            }
            computing.await();
            Endpoint target = new Endpoint.Tcp("127.0.0.1", node.socket().getLocalPort());
            try (Proxy proxy =
                            new Proxy(new FaultPlan(), 1, new LinkDirection("a", "b"), () -> Optional.of(target), any);
                    SocketChannel near = Sockets.connect(proxy.endpoint());
                    SocketChannel far = node.accept()) {
                near.write(ByteBuffer.wrap(new byte[] {7}));
                assertEquals(7, far.socket().getInputStream().read());
            }
        } finally {
            isOver = true;
        }
    }
}
