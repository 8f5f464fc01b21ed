package dev.hypha.coordination.internal.bus;

import dev.hypha.NodeId;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Routing;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topic;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The event bus of one node. Thread safe.
public final class NodeBus implements EventBus {
    private final Exchange exchange;
    private final Background background;
    private final SubscriberTable table;
    private final Publishers publishers;
    private final Map<Long, Inbox> inboxes = new ConcurrentHashMap<>();
    private final Deque<Rule> rules = new ConcurrentLinkedDeque<>();
    private @Nullable CompletableFuture<?> joined;

    private record Rule(UUID id, String topics, Routing routing) {
        boolean matches(String topic) {
            return topics.endsWith("*") ? topic.regionMatches(0, topics, 0, topics.length() - 1) : topic.equals(topics);
        }
    }

    public NodeBus(NodeBridge node, Exchange exchange, Background background) {
        this.exchange = exchange;
        this.background = background;
        this.table = new SubscriberTable(node, exchange);
        this.publishers = new Publishers(topic -> new Publisher(topic, exchange.self(), this::send), table);
        node.metrics().provideEach("hypha.coordination.events", publishers::totals);
    }

    /// Returns the bus after it has learned the subscribers of the connected nodes, which takes at most a second.
    public synchronized EventBus ready() {
        if (joined == null) {
            joined = table.join();
        }
        joined.join();
        return this;
    }

    @Override
    public <E> void publish(Topic<E> topic, E event) {
        String json = Json.writeEvent(event, Json.typeOf(topic.type()), topic.name());
        if (Spaces.bytes(json) > Command.Transaction.BYTES_MAX) {
            throw new CoordinationException(
                    CoordinationException.Kind.TOO_LARGE,
                    "an event of '" + topic.name() + "' has " + Spaces.bytes(json) + " bytes, and the limit is "
                            + Command.Transaction.BYTES_MAX + "; send large data by a call or a channel");
        }
        publishers.publish(topic.name(), json, routing(topic));
    }

    private Routing routing(Topic<?> topic) {
        for (Rule rule : rules) {
            if (rule.matches(topic.name())) {
                return rule.routing();
            }
        }
        return topic.routing();
    }

    @Override
    public <E> Subscription subscribe(Topic<E> topic, Consumer<E> consumer) {
        return listen(topic, consumer, false);
    }

    @Override
    public <E> Subscription tail(Topic<E> topic, Consumer<E> consumer) {
        return listen(topic, consumer, true);
    }

    private <E> Subscription listen(Topic<E> topic, Consumer<E> consumer, boolean tail) {
        long id = ThreadLocalRandom.current().nextLong();
        String what = "a subscriber of '" + topic.name() + "'";
        Inbox inbox = new Inbox(this::send);
        inboxes.put(id, inbox);
        Subscription thread = background.repeat(what, () -> {
            inbox.processNext(
                    json -> Background.deliver(what, consumer, () -> Json.read(json, topic.type(), topic.name())));
            return true;
        });
        Subscription subscription = () -> {
            inbox.sendReceipts(System.nanoTime());
            inboxes.remove(id);
            var unusedAnswers = table.remove(id);
            thread.close();
        };
        table.add(id, topic.name(), tail).join();
        table.refusal(id).ifPresent(why -> {
            subscription.close();
            throw new CoordinationException(CoordinationException.Kind.DENIED, why);
        });
        return subscription;
    }

    @Override
    public Subscription route(String topics, Routing routing) {
        if (!topics.matches("[a-zA-Z0-9._-]+\\*?|\\*")) {
            throw new IllegalArgumentException("a rule names a topic, or a prefix followed by *, not '" + topics + "'");
        }
        Rule rule = new Rule(UUID.randomUUID(), topics, routing);
        rules.addFirst(rule);
        return () -> rules.remove(rule);
    }

    @Override
    public List<TopicStatistics> statistics() {
        return publishers.statistics();
    }

    private void send(NodeId to, Message message) {
        if (!to.equals(exchange.self())) {
            exchange.send(to, message);
        } else if (message instanceof Message.Event event) {
            accept(to, event);
        } else if (message instanceof Message.Receipt receipt) {
            received(to, receipt);
        }
    }

    private void accept(NodeId via, Message.Event event) {
        @Nullable Inbox inbox = inboxes.get(event.flow().subscription());
        if (inbox != null) {
            inbox.accept(via, event);
        }
    }

    public void received(PeerInfo from, Message.Event event) {
        table.find(event.flow().subscription())
                .filter(target -> table.mayPublish(from, target.subscriber().topic()))
                .ifPresent(target -> {
                    if (target.via().equals(exchange.self())) {
                        accept(from.hello().node(), event);
                    } else if (!from.hello().runsCalls()) {
                        exchange.send(target.via(), event);
                    }
                });
    }

    public void received(NodeId from, Message.Receipt receipt) {
        table.find(receipt.flow().subscription())
                .filter(source -> source.via().equals(from))
                .ifPresent(source -> {
                    if (receipt.flow().publisher().equals(exchange.self())) {
                        publishers.confirm(source.subscriber().topic(), receipt);
                    } else {
                        exchange.send(receipt.flow().publisher(), receipt);
                    }
                });
    }

    public CompletableFuture<Reply> announced(PeerInfo from, Reply.Subscribers subscribers) {
        return table.announced(from, subscribers);
    }

    /// Waits up to a second for the last events, so that a program may publish and then close its runtime.
    public void flush() {
        for (int look = 0; look < 100 && publishers.areWaiting(); look++) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    public void connectionsChanged(NodeId peer) {
        table.connectionsChanged(peer);
    }

    public void tick(long now) {
        table.tick(now);
        inboxes.values().forEach(inbox -> inbox.sendReceipts(now));
        publishers.tick(now);
    }
}
