package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Topic;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.Permission;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.transport.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes with certificates, within one JVM.
@Timeout(300)
@Tag("trial")
@Tag("long")
@Tag("timed")
class CertificatesTrialTest {
    private static final Policy POLICY = Policy.builder()
            .allow(
                    "web",
                    rule -> rule.principals("spiffe://shop/client/web")
                            .functions("dev.hypha.coordination.*.shop", "dev.hypha.coordination.read.prices"))
            .allow(
                    "operator",
                    rule -> rule.principals("spiffe://shop/client/operator")
                            .permissions(Permission.READ_STATE, Permission.ADMINISTER))
            .build();

    private final CertificateAuthority authority = CertificateAuthority.create(AuthorityOptions.of("shop"));
    private final Map<String, Keys> keys = new HashMap<>();
    private JvmCluster cluster;
    private Coordination web;
    private Coordination operator;

    private static final class Keys implements CredentialSource {
        final List<Consumer<TlsCredentials>> listeners = new CopyOnWriteArrayList<>();
        volatile TlsCredentials current;

        void set(TlsCredentials next) {
            current = next;
            listeners.forEach(each -> each.accept(next));
        }

        @Override
        public TlsCredentials current() {
            return current;
        }

        @Override
        public Runnable watch(Consumer<TlsCredentials> listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }
    }

    private static TlsCredentials issue(CertificateAuthority by, String name, Set<X509Certificate> roots) {
        Credentials issued = by.issue(
                CertificateSpec.of(name.length() == 1 ? SpiffeId.node("shop", name) : SpiffeId.client("shop", name)));
        return new TlsCredentials(issued.key(), issued.chain(), roots, List.of());
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        cluster = new JvmCluster(folder, (name, node) -> {
            keys.computeIfAbsent(name, _ -> new Keys()).set(issue(authority, name, Set.of(authority.root())));
            node.policy(POLICY)
                    .security(MutualTls.of(
                            keys.get(name),
                            TlsOptions.DEFAULTS.withRenewal(
                                    new ConnectionRenewal(Duration.ofHours(1), Duration.ofMillis(100)))));
        });
        Stream.of("a", "b", "c").forEach(cluster::start);
        web = cluster.client("web");
        operator = cluster.client("operator");
        Processes.awaitMembers(operator, "a", "b", "c");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void keysAndAuthorityAreReplacedWithoutAFailedCall() throws Exception {
        CertificateAuthority next = CertificateAuthority.create(AuthorityOptions.of("shop"));
        Set<X509Certificate> both = Set.of(authority.root(), next.root());
        Registers<Integer> numbers =
                web.within(Duration.ofSeconds(Trial.size(60, 10))).registers("shop", Integer.class);
        for (BiFunction<String, TlsCredentials, TlsCredentials> step :
                List.<BiFunction<String, TlsCredentials, TlsCredentials>>of(
                        (_, old) -> new TlsCredentials(old.key(), old.chain(), both, List.of()),
                        (name, _) -> issue(next, name, both),
                        (_, old) -> new TlsCredentials(old.key(), old.chain(), Set.of(next.root()), List.of()))) {
            List<Future<?>> writes = new ArrayList<>();
            for (String name : keys.keySet()) {
                keys.get(name).set(step.apply(name, keys.get(name).current()));
                for (int i = 0; i < Trial.size(20, 400); i++) {
                    writes.add(Threads.inBackground(() -> numbers.put("key", 1)));
                    Thread.sleep(5);
                }
            }
            for (Future<?> each : writes) {
                each.get();
            }
        }
        await(operator::check, ConsistencyReport::consistent);
    }

    @Test
    void revokedNodeLosesItsConnectionsInBothDirections() throws Exception {
        String leader = operator.topology().leader().orElseThrow().name();
        String revoked = leader.equals("c") ? "b" : "c";
        ManagedChannel idle = channel(revoked, leader);
        await(() -> idle.getState(true) == ConnectivityState.READY);
        authority.revoke(SpiffeId.node("shop", revoked));
        List<X509CRL> lists = List.of(authority.crl());
        keys.forEach((name, each) -> {
            if (!name.equals(revoked)) {
                each.set(new TlsCredentials(each.current.key(), each.current.chain(), each.current.roots(), lists));
            }
        });
        Supplier<GroupState> outcast = () -> JvmCluster.serverOf(cluster.nodes.get(revoked))
                .report()
                .replicas()
                .get(0)
                .state();
        Trial.within(
                10,
                "the revoked node is cut off",
                () -> await(
                        outcast::get,
                        state -> state.leadership().leader().isEmpty()
                                && idle.getState(false) != ConnectivityState.READY));
        await(() -> idle.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
        long known = outcast.get().log().committed();
        Threads.inParallel(50, 1, i -> web.registers("shop", Integer.class).put("key", i));
        assertEquals(known, outcast.get().log().committed());
        idle.shutdownNow();
    }

    @Test
    void peersOperatorsAndClientsAreToldApart() throws Exception {
        String a = JvmCluster.serverOf(cluster.nodes.get("a")).report().member();
        PrintStream errors = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            assertRefused("web", "is a client", channel -> vote(channel, "web~1", a));
            assertRefused(
                    "web",
                    "only for replication",
                    channel -> AdminProtocolServiceGrpc.newBlockingStub(channel)
                            .groupList(RaftProtos.GroupListRequestProto.getDefaultInstance()));
            assertRefused("b", "claims to be another member", channel -> vote(channel, "c~1", a));
            assertRefused("b", "this is member " + a, channel -> vote(channel, "b~1", "a~earlier"));
        } finally {
            System.setErr(errors);
        }
        assertEquals(
                2,
                log.toString(UTF_8)
                        .lines()
                        .filter(line -> line.contains("refuses") && line.contains("spiffe://shop/client/web"))
                        .count());

        assertEquals(Optional.empty(), web.registers("prices", Long.class).get("key"));
        web.lock("shop/stock", Duration.ofMinutes(1), Duration.ZERO).close();
        Stream.<Executable>of(
                        web::check,
                        web::locks,
                        web::topology,
                        () -> web.registers("prices", Long.class).put("key", 1L),
                        () -> web.registers("salaries", Long.class).list(""),
                        () -> web.tryLock("hypha/job-master", Duration.ofMinutes(1)),
                        () -> web.events().subscribe(Topic.everyone("salaries", Long.class), _ -> {}),
                        () -> operator.registers("shop", Long.class).get("key"))
                .forEach(each -> assertEquals(
                        CoordinationException.Kind.DENIED,
                        assertThrows(CoordinationException.class, each).kind()));
        for (String topic : List.of("salaries", "shop")) {
            Coordination.of(cluster.nodes.get("a")).events().subscribe(Topic.everyone(topic, Long.class), _ -> {});
            web.events().publish(Topic.everyone(topic, Long.class), 1L);
        }
        await(
                web.events()::statistics,
                List.of(new TopicStatistics("salaries", 1, 0, 1, 0), new TopicStatistics("shop", 1, 1, 0, 0))::equals);
    }

    private static void vote(ManagedChannel channel, String from, String to) {
        RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .requestVote(RaftProtos.RequestVoteRequestProto.newBuilder()
                        .setServerRequest(RaftProtos.RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8(from))
                                .setReplyId(ByteString.copyFromUtf8(to)))
                        .build());
    }

    private void assertRefused(String caller, String reason, Consumer<ManagedChannel> call) {
        ManagedChannel channel = channel(caller, "a");
        String message = assertThrows(StatusRuntimeException.class, () -> call.accept(channel))
                .getMessage();
        channel.shutdownNow();
        assertTrue(message.contains(reason), message);
    }

    private ManagedChannel channel(String caller, String node) {
        Endpoint.Tcp address = (Endpoint.Tcp) Endpoint.parse(
                JvmCluster.serverOf(cluster.nodes.get(node)).report().address());
        try (PeerTls tls = PeerTls.of(MutualTls.of(keys.get(caller).current())).orElseThrow()) {
            return NettyChannelBuilder.forAddress(new InetSocketAddress(address.host(), address.port()))
                    .sslContext(tls.context(true))
                    .build();
        }
    }
}
