package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.Group;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.coordination.spi.Replica;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.StoreFiles;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.FileUtils;
import org.slf4j.Logger;

/// One Ratis server with all groups of a member. A thread takes their snapshots, and restarts those that have failed.
final class RatisEngine implements ConsensusEngine {
    private static final Logger LOG = NodeLog.of(RatisEngine.class);
    private static final Duration UPKEEP = Duration.ofMillis(500);

    private final EngineContext context;
    private final Optional<PeerTls> tls;
    private final RaftServer server;
    private final Map<RaftGroupId, RatisGroup<?, ?>> groups = new ConcurrentHashMap<>();
    private final Set<String> unusable = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("hypha-raft-", 1).factory());

    RatisEngine(EngineContext context) {
        this.context = context;
        this.tls = PeerTls.of(context.security());
        try {
            this.server = startServer();
        } catch (RuntimeException e) {
            tls.ifPresent(PeerTls::close);
            throw e;
        }
        threads.execute(this::keepUp);
    }

    private RaftServer startServer() {
        try {
            context.security()
                    .checkListen(InetAddress.getByName(context.listen().host()));
            StoreFiles.createFolder(context.folder());
            RaftProperties properties =
                    RatisProperties.of(context.listen(), context.electionTimeout(), context.snapshotBytes());
            // Ratis would open every group that it finds, and fail as a whole if one is damaged.
            RaftServerConfigKeys.setStorageDir(
                    properties, List.of(context.folder().resolve("none").toFile()));
            RaftServer built = RaftServer.newBuilder()
                    .setServerId(RaftPeerId.valueOf(context.member()))
                    .setThreadGroup(watchedThreads())
                    .setProperties(properties)
                    .setParameters(PeerRpc.parameters(new PeerGuard(context.member(), tls)))
                    .setStateMachineRegistry(id ->
                            Objects.requireNonNull(groups.get(id)).division().newMachine())
                    .build();
            RaftServerConfigKeys.setStorageDir(
                    properties, List.of(context.folder().toFile()));
            try {
                built.start();
            } catch (IOException | RuntimeException e) {
                built.close();
                throw e;
            }
            return built;
        } catch (IOException | ExitUtils.ExitException e) {
            throw new IllegalStateException(
                    "HYP-COORD-009 Raft cannot start at " + context.listen() + " (" + RatisDivision.cause(e)
                            + "); set coordination.listen to a free port of this machine",
                    e);
        }
    }

    /// A division that has lost a thread may still send heartbeats without making progress, so it must restart.
    private ThreadGroup watchedThreads() {
        return new ThreadGroup(context.member()) {
            @Override
            public void uncaughtException(Thread thread, Throwable failure) {
                LOG.debug("the thread {} has failed", thread.getName(), failure);
                groups.values().stream()
                        .flatMap(group -> group.division().running().stream())
                        .filter(running -> running.raft().getThreadGroup().equals(thread.getThreadGroup()))
                        .forEach(running -> running.machine()
                                .fail("one of its threads has failed: " + RatisDivision.cause(failure)));
            }
        };
    }

    private void keepUp() {
        while (!threads.isShutdown()) {
            LockSupport.parkNanos(UPKEEP.toNanos());
            for (RatisGroup<?, ?> group : groups.values()) {
                try {
                    group.division().keepUp();
                } catch (RuntimeException e) {
                    LOG.warn("the upkeep of a group has failed on member {}", context.member(), e);
                }
            }
        }
    }

    @Override
    public <C, R> Group<C, R> open(String name, Set<String> members, Replica<C, R> replica) {
        RatisGroup<C, R> group =
                new RatisGroup<>(context, new RatisDivision<>(context, server, name, members, replica), threads);
        groups.put(RatisDivision.idOf(name), group);
        group.division().keepUp();
        return group;
    }

    @Override
    public boolean isStored(String name) {
        return RatisDivision.isStored(context, name);
    }

    @Override
    public void delete(String name) {
        Optional.ofNullable(groups.get(RatisDivision.idOf(name)))
                .ifPresent(group -> group.division().close());
        groups.remove(RatisDivision.idOf(name));
        try {
            FileUtils.deleteFully(RatisDivision.folderOf(context, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String address() {
        Endpoint.Tcp advertised = context.advertise();
        int port = advertised.port() != 0
                ? advertised.port()
                : server.getServerRpc().getInetSocketAddress().getPort();
        return new Endpoint.Tcp(advertised.host(), port).toString();
    }

    @Override
    public void locate(String member, String address) {
        threads.execute(
                () -> { // a name server may be slow
                    try {
                        Endpoint.Tcp endpoint = (Endpoint.Tcp) Endpoint.parse(address);
                        InetAddress host = InetAddress.getByName(endpoint.host());
                        context.security().checkConnect(host);
                        MemberAddresses.put(member, new InetSocketAddress(host, endpoint.port()));
                        unusable.remove(member);
                        connectForElection(member);
                    } catch (UnknownHostException | RuntimeException e) {
                        if (unusable.add(member)) {
                            LOG.warn("member {} cannot be reached at '{}': {}", member, address, e.toString());
                        }
                    }
                });
    }

    /// A member is located each time that its node answers, so this costs nothing while it is down.
    private void connectForElection(String member) {
        try {
            List<GroupState> shared = groups.values().stream()
                    .map(RatisGroup::state)
                    .filter(state ->
                            !member.equals(context.member()) && state.members().contains(member))
                    .toList();
            if (shared.stream().anyMatch(state -> state.leadership().leader().isEmpty())) {
                ConnectBackoff.reset(server, member);
            }
            if (!shared.isEmpty()) {
                StandbyConnections.open(server, member);
            }
        } catch (IOException | RuntimeException e) { // a group is starting or closing
            LOG.debug("member {} is not connected at once", member, e);
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        tls.ifPresent(PeerTls::close);
        groups.values().forEach(group -> group.division().close());
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("Raft on member {} did not close cleanly", context.member(), e);
        }
    }
}
