package dev.hypha.coordination.internal;

import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.bus.NodeBus;
import dev.hypha.coordination.internal.client.Claims;
import dev.hypha.coordination.internal.client.CoordinationView;
import dev.hypha.coordination.internal.client.Requester;
import dev.hypha.coordination.internal.client.Router;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.server.ClusterServer;
import dev.hypha.coordination.internal.server.CoordinationSettings;
import dev.hypha.coordination.internal.server.Server;
import dev.hypha.coordination.internal.server.SharedStoreServer;
import dev.hypha.coordination.internal.server.SingleServer;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The coordination of one node. Its ticker is a platform thread, and messages are handled on event loops, so
/// renewals and timeouts do not wait behind functions.
public final class CoordinationService implements NodeService, Supplier<Coordination> {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final Duration TICK = Duration.ofMillis(50);

    private final Background background = new Background();
    private final Set<NodeId> reconnected = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> warnedAbout = ConcurrentHashMap.newKeySet();
    private final Admission admission;
    private final Exchange exchange;
    private final Directory directory;
    private final Optional<Server> server;
    private final Router router;
    private final Claims claims;
    private final NodeBus bus;
    private final Coordination view;
    private volatile boolean stopped;

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        @Override
        public String name() {
            return Exchange.SERVICE;
        }

        @Override
        public NodeService start(NodeServices node) {
            CoordinationService service = new CoordinationService(NodeBridge.of(node.runtime()));
            Thread.ofPlatform()
                    .daemon()
                    .name("hypha-coordination-ticker")
                    .start(ErrorGuard.restarting("a timer of coordination", service::keepTicking));
            service.server.ifPresent(own -> own.start(service.view));
            return service;
        }
    }

    private CoordinationService(NodeBridge node) {
        CoordinationSettings settings = new CoordinationSettings(node);
        admission = new Admission(node.gate());
        exchange = new Exchange(node, this::answer);
        directory = new Directory(exchange, settings::mayKeepState);
        server = settings.isServer(node.runtime().self()) ? Optional.of(serverOf(settings)) : Optional.empty();
        router = new Router(exchange, directory, answersInMemory(settings));
        claims = new Claims(exchange.self(), node.metrics());
        bus = new NodeBus(node, exchange, background);
        view = new CoordinationView(
                new CoordinationView.Shared(
                        exchange.self(),
                        () -> node.runtime().nodes(),
                        () -> directory.survey().values(),
                        claims,
                        background,
                        bus::ready),
                new Requester(router, settings.proposalTimeout(), Optional.empty()));
    }

    private Server serverOf(CoordinationSettings settings) {
        return switch (settings.algorithm()) {
            case "single" -> SingleServer.ofNode(exchange);
            case CoordinationPlaces.IN_PROGRAM -> SingleServer.ofProgram(exchange);
            default ->
                SharedStoreServer.of(settings.node(), exchange, directory)
                        .orElseGet(() -> new ClusterServer(settings.node(), exchange, directory));
        };
    }

    private @Nullable Function<Request.Action, CompletableFuture<Reply>> answersInMemory(
            CoordinationSettings settings) {
        if (server.orElse(null) instanceof SingleServer single) {
            return action -> single.handle(0, action);
        }
        Optional<String> why = settings.refusal();
        return why.isEmpty()
                ? null
                : _ -> CompletableFuture.completedFuture(Reply.of(new Result.NotPossible(why.get())));
    }

    @Override
    public Coordination get() {
        return view;
    }

    /// The replicas of this node, if it keeps state.
    public Optional<Server> server() {
        return server;
    }

    private void keepTicking() {
        while (!stopped) {
            LockSupport.parkNanos(TICK.toNanos());
            try {
                tick(System.nanoTime());
            } catch (RuntimeException e) {
                LOG.error("a timer of coordination has failed on node {}", exchange.self(), e);
            }
        }
    }

    private void tick(long now) {
        for (NodeId peer : List.copyOf(reconnected)) {
            reconnected.remove(peer);
            if (!exchange.peers().containsKey(peer)) {
                warnedAbout.remove(peer);
                exchange.answerAll(peer, Reply.failed("node " + peer + " is not connected"));
            }
        }
        claims.tick(now);
        exchange.tick(now);
        router.tick(now);
        server.ifPresent(own -> own.groups().values().forEach(group -> group.tick(now)));
        bus.tick(now);
    }

    @Override
    public void received(PeerInfo from, byte[] bytes) {
        NodeId sender = from.hello().node();
        if (bytes.length == 0) {
            exchange.answerAll(sender, new Reply.NoServer());
            return;
        }
        try {
            switch (Message.CODEC.decode(bytes)) {
                case Message.Ask(long id, Request request) -> {
                    var unusedStage = answer(from, request).thenAccept(reply -> exchange.answer(from, id, reply));
                }
                case Message.Answer(long id, Reply reply) -> exchange.answered(sender, id, reply);
                case Message.Page page -> exchange.received(sender, page);
                case Message.PageWanted(long id) -> exchange.sendPage(sender, id);
                case Message.Event event -> bus.received(from, event);
                case Message.Receipt receipt -> bus.received(sender, receipt);
            }
        } catch (WireException e) { // it may be of a newer release, whose calls must not suffer
            warnOnce(sender, String.valueOf(e.getMessage()));
        }
    }

    private CompletableFuture<Reply> answer(PeerInfo from, Request request) {
        if (request instanceof Request.Announce(var subscribers)) {
            return bus.announced(from, subscribers);
        }
        Optional<String> denial = server.flatMap(_ -> admission.denial(from, request));
        if (denial.isPresent()) {
            return refusal(
                    CoordinationException.Kind.DENIED, "node " + exchange.self() + " denied the call: " + denial.get());
        }
        Request admitted;
        try {
            admitted = admission.withOwners(from, request);
        } catch (CoordinationException e) {
            return refusal(e.kind(), "the commit has no room for the owners of its plans; write fewer at once");
        }
        return answer(admitted);
    }

    private static CompletableFuture<Reply> refusal(CoordinationException.Kind kind, String why) {
        return CompletableFuture.completedFuture(Reply.of(new Result.Refused(kind, why)));
    }

    private CompletableFuture<Reply> answer(Request request) {
        if (server.isEmpty()) {
            return CompletableFuture.completedFuture(new Reply.NoServer());
        } else if (request instanceof Request.ToGroup(int group, Request.Action action)) {
            return server.get()
                    .handle(group, action)
                    .exceptionally(failure ->
                            Reply.failed("node " + exchange.self() + " has failed: " + failure.getMessage()));
        }
        Reply.Report report = server.get().report();
        return CompletableFuture.completedFuture(
                request instanceof Request.Status
                        ? report
                        : new Reply.Located(
                                report.candidacy().bootstrap(),
                                List.copyOf(report.replicas().keySet()),
                                report.waiting()));
    }

    private void warnOnce(NodeId peer, String why) {
        if (warnedAbout.add(peer)) {
            LOG.warn(
                    "node {} refuses a coordination message of {}, and does not log further ones: {}",
                    exchange.self(),
                    peer,
                    why);
        }
    }

    @Override
    public void connectionsChanged(NodeId peer) {
        reconnected.add(peer);
        exchange.connectionsChanged(peer);
        directory.connectionsChanged(peer);
        server.ifPresent(Server::peersChanged);
        bus.connectionsChanged(peer);
    }

    @Override
    public void leave() {
        leave(Duration.ZERO);
    }

    @Override
    public void leave(Duration timeout) {
        bus.flush();
        background.drain();
        claims.drain(timeout);
        server.ifPresent(Server::leave);
    }

    @Override
    public void stop() {
        stopped = true;
        background.close();
        router.close();
        claims.close();
        exchange.close();
        server.ifPresent(Server::close);
    }
}
