package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.blobs.internal.DeliveryMessage.Kind;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Asks clients for the values that this worker cannot get from other workers. Nobody can call a client, so it sends
/// messages, which [Deliveries] answers. Thread safe.
final class DeliveryRequests {
    private static final Duration REPEAT = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(20);

    /// A client of an older release never answers. Other answers may wait behind large calls.
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    private record Request(NodeId client, String key, BlockingQueue<DeliveryMessage> answers) {}

    private final NodeBridge node;
    private final Leases leases;
    private final Set<Request> open = ConcurrentHashMap.newKeySet();

    DeliveryRequests(NodeBridge node, Leases leases) {
        this.node = node;
        this.leases = leases;
    }

    /// Asks one client after the other, if this is a worker of a partial mesh.
    ///
    /// @param troubles gets the reason of each client that has failed
    Optional<Lease> ask(ValueKey key, List<String> troubles) throws InterruptedException {
        if (!node.isPartialMesh() || !node.runtime().self().runsCalls()) {
            return Optional.empty();
        }
        for (PeerInfo peer : node.peersWithAbsent().values()) {
            if (!peer.hello().runsCalls() && isWanted(key)) {
                Request request = new Request(peer.hello().node(), key.text(), new LinkedBlockingQueue<>());
                open.add(request);
                try {
                    await(request, key).ifPresent(why -> troubles.add("client " + request.client + ": " + why));
                } finally {
                    open.remove(request);
                }
            }
        }
        return Optional.ofNullable(leases.find(key.text()));
    }

    private boolean isWanted(ValueKey key) {
        return leases.find(key.text()) == null && !leases.hasEnded(key);
    }

    /// Returns why the client has failed, if it has.
    private Optional<String> await(Request request, ValueKey key) throws InterruptedException {
        long heardAt = leases.now();
        for (long askAt = heardAt; isWanted(key); ) {
            if (leases.now() >= askAt) {
                askAt = leases.now() + REPEAT.toMillis();
                if (!node.peersWithAbsent().containsKey(request.client)) {
                    return Optional.of("it has left");
                } else if (!send(request)) {
                    heardAt = leases.now(); // its connection waits for the grace
                } else if (leases.now() - heardAt > SILENCE_MAX.toMillis()) {
                    return Optional.of("it does not answer");
                }
            }
            @Nullable DeliveryMessage answer = request.answers.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
            if (answer != null && answer.kind() == Kind.FAILED) {
                return Optional.of(answer.text());
            } else if (answer != null) {
                heardAt = leases.now();
            }
        }
        return Optional.empty();
    }

    private boolean send(Request request) {
        return node.send(
                BlobsLibrary.SECTION, request.client, new DeliveryMessage(Kind.WANTED, request.key, "").bytes());
    }

    /// Called on an event loop.
    void answered(NodeId client, DeliveryMessage answer) {
        open.stream()
                .filter(each -> each.client.equals(client) && each.key.equals(answer.key()))
                .forEach(each -> each.answers.add(answer));
    }
}
