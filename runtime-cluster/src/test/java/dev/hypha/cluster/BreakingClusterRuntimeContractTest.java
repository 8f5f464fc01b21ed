package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.ValueCodec;
import dev.hypha.testkit.ClusterFixture;
import dev.hypha.testkit.FixtureSpec;
import dev.hypha.testkit.RuntimeContract;
import dev.hypha.testkit.internal.TcpRelay;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.LeakCheck;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/// With a grace, a cluster has the same behaviour while its sockets break every few kilobytes.
@Tag("large")
@ExtendWith(LeakCheck.class)
@Isolated("the leak detector belongs to the whole JVM")
final class BreakingClusterRuntimeContractTest extends RuntimeContract {
    /// The suites wait for 30 s until workers give a killed caller up.
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final TestCertificates certificates = new TestCertificates("contract");

    private volatile boolean breaks;

    /// A burst is only divided evenly between equally quick workers: an idle one takes the waiting calls of
    /// one that pauses.
    @BeforeEach
    void chooseLinks(TestInfo test) {
        breaks = !test.getDisplayName().startsWith("aBurstIsDividedEvenly");
    }

    @Override
    protected ClusterFixture start(FixtureSpec spec) {
        return new ClusterRuntimeFixture(
                spec,
                _ -> "tcp://127.0.0.1:0",
                certificates::securityOf,
                node -> node.reconnectGrace(GRACE).transport(Relayed::new));
    }

    /// Listens behind a relay, which ends with the node.
    private final class Relayed implements Transport {
        private final Transport real;
        private final List<TcpRelay> relays = new CopyOnWriteArrayList<>();

        Relayed(SecurityProvider security) {
            real = Transports.open(TransportOptions.DEFAULTS, security);
        }

        @Override
        public Listener listen(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers) {
            Listener behind = real.listen(endpoint, self, values, handlers);
            TcpRelay relay = assertDoesNotThrow(() -> new TcpRelay(((Endpoint.Tcp) behind.endpoint()).port()));
            if (breaks) {
                relay.breakOften();
            }
            relays.add(relay);
            return new Listener() {
                @Override
                public Endpoint endpoint() {
                    return new Endpoint.Tcp("127.0.0.1", relay.port());
                }

                @Override
                public void close() {
                    behind.close();
                }
            };
        }

        @Override
        public Connection connect(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers)
                throws InterruptedException {
            return real.connect(endpoint, self, values, handlers);
        }

        @Override
        public void close() {
            real.close();
            relays.forEach(each -> assertDoesNotThrow(each::close));
        }

        @Override
        public void abort() {
            real.abort();
            close();
        }
    }
}
