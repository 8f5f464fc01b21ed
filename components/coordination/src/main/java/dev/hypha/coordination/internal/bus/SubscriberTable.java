package dev.hypha.coordination.internal.bus;

import dev.hypha.NodeId;
import dev.hypha.NodeLabels;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Reply.Subscriber;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The subscribers that this node can reach. Thread safe.
///
/// Each node announces its own subscribers whenever they change, and whenever a connection opens. Clients are not
/// connected to each other, so a worker also tells its clients about those of its other clients.
final class SubscriberTable {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// Changes of labels and policies take effect after this time.
    private static final long REVIEW_NANOS = Duration.ofSeconds(1).toNanos();

    /// After this time the policy is asked again about a client that was not allowed to publish.
    private static final long BARRED_NANOS = Duration.ofSeconds(30).toNanos();

    private final NodeBridge node;
    private final Exchange exchange;
    private final Map<Long, Subscriber> own = new LinkedHashMap<>();
    private final Map<NodeId, Heard> heard = new TreeMap<>();
    private final Map<NodeId, List<Subscriber>> told = new HashMap<>();
    private final Set<NodeId> reconnected = ConcurrentHashMap.newKeySet();
    private final Map<Long, String> refused = new HashMap<>();
    private final Map<Barred, Long> barred = new ConcurrentHashMap<>();
    private long version;
    private long reviewedAt = System.nanoTime();
    private volatile boolean publishes;
    private volatile Map<Long, Reachable> byId = Map.of();
    private volatile Map<String, List<Reachable>> byTopic = Map.of();

    /// A subscriber, and the node to which its events are sent.
    record Reachable(Subscriber subscriber, NodeId via) {}

    private record Barred(NodeId client, String topic) {}

    private record Heard(PeerInfo from, Reply.Subscribers subscribers) {}

    SubscriberTable(NodeBridge node, Exchange exchange) {
        this.node = node;
        this.exchange = exchange;
    }

    List<Reachable> of(String topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    Optional<Reachable> find(long subscription) {
        return Optional.ofNullable(byId.get(subscription));
    }

    /// Asks all peers for their subscribers, before the first event is published.
    CompletableFuture<?> join() {
        publishes = true;
        return announce();
    }

    CompletableFuture<?> add(long id, String topic, boolean tail) {
        synchronized (this) {
            own.put(id, new Subscriber(id, exchange.self(), Map.of(), topic, tail));
        }
        return announce();
    }

    CompletableFuture<?> remove(long id) {
        synchronized (this) {
            own.remove(id);
        }
        return announce();
    }

    /// The reason why a subscriber of this node was refused, if all workers have refused it.
    synchronized Optional<String> refusal(long id) {
        List<Optional<String>> answers = heard.values().stream()
                .filter(each -> each.from().hello().runsCalls())
                .map(each -> Optional.ofNullable(each.subscribers().refused().get(id)))
                .toList();
        return answers.isEmpty() || answers.contains(Optional.<String>empty()) ? Optional.empty() : answers.getFirst();
    }

    /// Takes an announcement, and answers when the clients of this node know of it too.
    CompletableFuture<Reply> announced(PeerInfo from, Reply.Subscribers subscribers) {
        hear(from, subscribers);
        CompletableFuture<?> passedOn = from.hello().runsCalls() ? CompletableFuture.completedFuture(true) : announce();
        return passedOn.thenApply(_ -> listFor(from));
    }

    private synchronized void hear(PeerInfo from, Reply.Subscribers subscribers) {
        @Nullable Heard before = heard.get(from.hello().node());
        if (before == null
                || before.from().hello().incarnation() != from.hello().incarnation()
                || before.subscribers().version() < subscribers.version()) {
            heard.put(from.hello().node(), new Heard(from, subscribers));
            if (!subscribers
                    .all()
                    .equals(before == null ? List.of() : before.subscribers().all())) {
                rebuild();
            }
        }
    }

    /// Sends each peer its list, if that has changed.
    private CompletableFuture<?> announce() {
        Map<PeerInfo, Reply.Subscribers> due = new HashMap<>();
        synchronized (this) {
            Map<NodeId, PeerInfo> peers = exchange.peers();
            heard.keySet().retainAll(peers.keySet());
            told.keySet().removeIf(peer -> !peers.containsKey(peer));
            rebuild();
            peers.forEach((id, peer) -> {
                Reply.Subscribers list = listFor(peer);
                boolean matters = publishes || !list.all().isEmpty() || told.containsKey(id) || heard.containsKey(id);
                if (matters && !list.all().equals(told.put(id, list.all()))) {
                    due.put(peer, list);
                }
            });
        }
        return Exchange.all(due.entrySet().stream()
                .map(each -> tell(each.getKey(), each.getValue()))
                .toList());
    }

    private CompletableFuture<?> tell(PeerInfo peer, Reply.Subscribers list) {
        return exchange.ask(peer.hello().node(), new Request.Announce(list), TIMEOUT)
                .thenAccept(reply -> {
                    if (reply instanceof Reply.Subscribers theirs) {
                        hear(peer, theirs);
                    } else if (reply instanceof Reply.Retry) {
                        reconnected.add(peer.hello().node());
                    }
                });
    }

    private synchronized Reply.Subscribers listFor(PeerInfo peer) {
        NodeId id = peer.hello().node();
        List<Subscriber> list = byId.values().stream()
                .filter(each -> each.via().equals(exchange.self())
                        || (!peer.hello().runsCalls() && !each.via().equals(id) && isClient(each.via())))
                .map(Reachable::subscriber)
                .filter(each -> !barred.containsKey(new Barred(id, each.topic())))
                .toList();
        Map<Long, String> reasons = new HashMap<>();
        Stream.ofNullable(heard.get(id))
                .flatMap(each -> each.subscribers().all().stream())
                .forEach(each ->
                        Optional.ofNullable(refused.get(each.id())).ifPresent(why -> reasons.put(each.id(), why)));
        return new Reply.Subscribers(++version, list, reasons);
    }

    private boolean isClient(NodeId peer) {
        @Nullable Heard known = heard.get(peer);
        return known != null && !known.from().hello().runsCalls();
    }

    /// Decides about an event. A client that is refused stops seeing the topic's subscribers, and drops its events.
    boolean mayPublish(PeerInfo from, String topic) {
        boolean allowed = denial(from, "publish", topic).isEmpty();
        if (!allowed) {
            barred.put(new Barred(from.hello().node(), topic), System.nanoTime());
            reconnected.add(from.hello().node());
        }
        return allowed;
    }

    /// Asks the policy about a client. Workers may use all topics, because they forward for each other's clients.
    private Optional<String> denial(PeerInfo peer, String verb, String topic) {
        return peer.hello().runsCalls()
                ? Optional.empty()
                : node.gate()
                        .admit(List.of(peer.identity()), action(verb, topic))
                        .map(why -> "node " + exchange.self() + " denied the call: " + why);
    }

    private static Action action(String verb, String topic) {
        Need need = Need.toCall("dev.hypha.coordination." + verb + "." + topic);
        return new Action(Action.Kind.READ, verb + " to", "the topic " + topic, Owner.UNKNOWN, List.of(need));
    }

    /// Subscribers are reviewed each second, but one that stays refused gets one line in the record.
    private Optional<String> denial(PeerInfo peer, Subscriber subscriber, Map<Long, String> before) {
        return Optional.ofNullable(before.get(subscriber.id()))
                .filter(_ -> !peer.hello().runsCalls()
                        && !node.gate().allows(List.of(peer.identity()), action("subscribe", subscriber.topic())))
                .or(() -> denial(peer, "subscribe", subscriber.topic()));
    }

    private void rebuild() {
        Map<NodeId, Map<String, String>> labels = new HashMap<>();
        node.runtime().nodes().forEach(each -> labels.put(each.id(), each.labels()));
        Map<Long, Reachable> all = new LinkedHashMap<>();
        BiConsumer<Subscriber, NodeId> add = (each, via) -> all.putIfAbsent(
                each.id(),
                new Reachable(
                        new Subscriber(
                                each.id(),
                                each.node(),
                                labels.getOrDefault(each.node(), unrestricted(each.labels())),
                                each.topic(),
                                each.tail()),
                        via));
        own.values().forEach(each -> add.accept(each, exchange.self()));
        Map<Long, String> before = Map.copyOf(refused);
        refused.clear();
        for (boolean ofWorkers : List.of(true, false)) { // a client cannot take over the id of a worker's subscriber
            heard.forEach((via, list) -> list.subscribers().all().stream()
                    .filter(each -> list.from().hello().runsCalls() == ofWorkers
                            && (ofWorkers || each.node().equals(via)))
                    .forEach(each -> denial(list.from(), each, before)
                            .ifPresentOrElse(why -> refused.put(each.id(), why), () -> add.accept(each, via))));
        }
        if (!all.equals(byId)) {
            byId = all;
            byTopic = all.values().stream()
                    .collect(Collectors.groupingBy(each -> each.subscriber().topic()));
        }
    }

    /// Removes the labels that a client cannot prove.
    private static Map<String, String> unrestricted(Map<String, String> claimed) {
        Map<String, String> labels = new HashMap<>(claimed);
        labels.keySet().removeIf(NodeLabels::isRestricted);
        return labels;
    }

    void connectionsChanged(NodeId peer) {
        reconnected.add(peer);
    }

    void tick(long now) {
        synchronized (this) {
            if (reconnected.isEmpty() && (now - reviewedAt < REVIEW_NANOS || (heard.isEmpty() && own.isEmpty()))) {
                return;
            }
            reviewedAt = now;
            barred.values().removeIf(since -> now - since > BARRED_NANOS);
            for (NodeId peer : List.copyOf(reconnected)) {
                reconnected.remove(peer);
                told.remove(peer);
            }
        }
        var unusedAnswers = announce();
    }
}
