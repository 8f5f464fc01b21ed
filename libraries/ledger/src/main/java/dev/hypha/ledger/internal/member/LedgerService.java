package dev.hypha.ledger.internal.member;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Member;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ledgers of a node: those that its programs use, and the one whose member it is.
public final class LedgerService implements NodeService, Ledger.LedgerFinder {
    /// The label of a member's node, whose value is the name of the ledger.
    public static final String LABEL = "ledger";

    private final NodeBridge node;
    private final Map<String, LedgerConnection> connections = new ConcurrentHashMap<>();
    private volatile Optional<RunningMember> hosted = Optional.empty();

    /// Starts the service on first use.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return LedgerLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new LedgerService(NodeBridge.of(node.runtime()));
        }
    }

    private LedgerService(NodeBridge node) {
        this.node = node;
    }

    public static LedgerService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(LedgerLibrary.SECTION, LedgerService.class);
    }

    /// Lets this node answer for a member that has started.
    public void host(RunningMember member) {
        hosted = Optional.of(member);
        ServiceMetrics metrics = node.metrics();
        metrics.provide(LedgerLibrary.SERVING.name(), () -> member.status().serving() ? 1 : 0);
        metrics.provide(LedgerLibrary.ROUND.name(), () -> member.status().signedRound());
        metrics.provide(
                LedgerLibrary.PROPOSALS.name(), () -> member.status().open().size());
        metrics.provide(LedgerLibrary.WAITING.name(), member::waiting);
        metrics.provideEach(
                LedgerLibrary.WEIGHT.name(),
                () -> member.status().roster().members().stream()
                        .collect(Collectors.toMap(Member::name, Member::weight)));
        metrics.provideEach(LedgerLibrary.HEARD.name(), () -> {
            LedgerStatus status = member.status();
            return status.roster().names().stream()
                    .collect(Collectors.toMap(
                            each -> each, each -> status.heard().contains(each) ? 1L : 0L));
        });
        metrics.provideEach(LedgerLibrary.APPLIED.name(), member::appliedCommands);
        metrics.provideEach(LedgerLibrary.IGNORED.name(), member::ignoredCommands);
    }

    Optional<RunningMember> member(String ledger) {
        return hosted.filter(member -> member.ledger().equals(ledger));
    }

    @Override
    public Ledger ledger(String name) {
        MemberLink here = MemberLink.to(() -> member(name));
        MemberLink there = new RemoteLink(node.runtime(), name);
        MemberLink link = (question, time) -> (member(name).isPresent() ? here : there).ask(question, time);
        return connections
                .computeIfAbsent(
                        name,
                        _ -> new LedgerConnection(name, node.runtime().self().id(), link))
                .ledger();
    }

    @Override
    public List<String> names() {
        Stream<String> labelled = node.runtime().nodes().stream()
                .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                .flatMap(each -> Stream.ofNullable(each.labels().get(LABEL)));
        return Stream.concat(labelled, hosted.map(RunningMember::ledger).stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public void leave() {
        leave(Duration.ZERO);
    }

    @Override
    public void leave(Duration timeout) {
        connections.values().forEach(each -> each.leave(timeout));
    }

    @Override
    public void stop() {
        connections.values().forEach(LedgerConnection::close);
    }
}
