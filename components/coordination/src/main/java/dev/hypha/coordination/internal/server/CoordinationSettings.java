package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.PeerInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The section `coordination` of the configuration. The runtime has checked it and filled in the defaults.
public record CoordinationSettings(NodeBridge node) {

    public String algorithm() {
        return find("algorithm").orElse("none");
    }

    public Set<NodeId> members() {
        return find("members").stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .map(NodeId::new)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Whether a node keeps state. All others are clients of those that do.
    public boolean isServer(NodeInfo self) {
        if (algorithm().equals(CoordinationPlaces.IN_PROGRAM)) {
            return !self.runsCalls();
        }
        return refusal().isEmpty()
                && !algorithm().equals("none")
                && (members().isEmpty()
                        ? self.runsCalls()
                        : members().contains(self.id())
                                && (self.runsCalls() || algorithm().equals("single")));
    }

    /// Whether a peer is believed if it says that it keeps state.
    public boolean mayKeepState(PeerInfo peer) {
        return algorithm().equals(CoordinationPlaces.IN_PROGRAM)
                ? !peer.hello().runsCalls()
                : peer.hello().runsCalls()
                        || (algorithm().equals("single")
                                && members().contains(peer.hello().node()));
    }

    /// Whether this is a local runtime, which no other process can reach.
    boolean lacksNetwork() {
        return node.settings().containsKey(CoordinationPlaces.WITHOUT_NETWORK);
    }

    /// Why this runtime cannot use the configured state.
    public Optional<String> refusal() {
        return Optional.ofNullable(node.settings().get(CoordinationPlaces.REFUSAL));
    }

    String cluster() {
        return node.settings().getOrDefault(CoordinationPlaces.WITHOUT_NETWORK, node.cluster());
    }

    /// Also known on nodes without the section.
    public Duration proposalTimeout() {
        return find("proposal-timeout").map(Duration::parse).orElse(Duration.ofSeconds(10));
    }

    int expected() {
        return members().isEmpty() ? number("expect") : members().size();
    }

    /// Empty if the engine needs none.
    Optional<Path> folder() {
        return find("folder").map(Path::of);
    }

    /// The values of the engine's own keys, by the rest of their keys.
    Map<String, String> ofEngine() {
        String prefix = "coordination." + algorithm() + ".";
        return node.settings().entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix))
                .collect(Collectors.toUnmodifiableMap(
                        each -> each.getKey().substring(prefix.length()), Map.Entry::getValue));
    }

    Endpoint.Tcp listen() {
        return endpoint("listen").orElseGet(() -> new Endpoint.Tcp(node.listenHost(), 0));
    }

    Endpoint.Tcp advertise() {
        return endpoint("advertise")
                .or(() -> endpoint("listen").filter(own -> !own.host().matches("[0.:\\[\\]]+")))
                .orElseGet(() -> new Endpoint.Tcp(node.advertisedHost(), 0));
    }

    int number(String key) {
        return Integer.parseInt(find(key).orElseThrow());
    }

    Duration duration(String key) {
        return Duration.parse(find(key).orElseThrow());
    }

    private Optional<Endpoint.Tcp> endpoint(String key) {
        return find(key).map(text -> (Endpoint.Tcp) Endpoint.parse(text));
    }

    private Optional<String> find(String key) {
        return Optional.ofNullable(node.settings().get("coordination." + key));
    }
}
