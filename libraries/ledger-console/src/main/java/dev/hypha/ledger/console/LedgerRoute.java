package dev.hypha.ledger.console;

import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.SpaceRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The route that shows what the cluster's members know. Votes have none: they bind the organisation, so they are
/// made with its operator's own certificate.
record LedgerRoute(ClusterRuntime runtime) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// @param missing why members have not answered, by the names of their ledgers
    record LedgerList(List<LedgerView> ledgers, Map<String, String> missing) {}

    record LedgerView(
            String name,
            String id,
            String member,
            String state,
            boolean serving,
            long signedRound,
            long roster,
            List<LedgerMember> members,
            List<LedgerSpace> spaces,
            List<LedgerProposal> proposals) {
        static LedgerView of(LedgerStatus it) {
            return new LedgerView(
                    it.name(),
                    it.id(),
                    it.member(),
                    it.state(),
                    it.serving(),
                    it.signedRound(),
                    it.roster().number(),
                    it.roster().members().stream()
                            .map(each -> new LedgerMember(
                                    each.name(),
                                    each.address(),
                                    each.weight(),
                                    it.heard().contains(each.name())))
                            .toList(),
                    it.spaces().stream()
                            .map(each -> new LedgerSpace(
                                    each.space(),
                                    each.writersIn(it.roster()),
                                    each.approvals(),
                                    each.rule().map(SpaceRules.Rule::module)))
                            .toList(),
                    it.open().stream().map(LedgerProposal::of).toList());
        }
    }

    record LedgerMember(String name, String address, long weight, boolean heard) {}

    record LedgerSpace(String name, List<String> writers, int approvals, Optional<String> rule) {}

    record LedgerProposal(
            long id, String author, String status, String motion, List<String> approvals, List<String> rejections) {
        static LedgerProposal of(Proposal it) {
            return new LedgerProposal(
                    it.id(),
                    it.author(),
                    it.status().name().toLowerCase(Locale.ROOT),
                    it.motion().describe(),
                    it.approvals(),
                    it.rejections());
        }
    }

    Route route() {
        return Route.get("/ledgers", "Lists the ledgers of the cluster, with their members, spaces and open proposals.")
                .answers(LedgerList.class, request -> list(request.user()));
    }

    private LedgerList list(User user) throws InterruptedException {
        List<LedgerView> ledgers = new ArrayList<>();
        Map<String, String> missing = new TreeMap<>();
        for (String name : Ledger.names(runtime)) {
            if (runtime.nodes().stream()
                    .filter(node -> name.equals(node.labels().get("ledger")))
                    .map(NodeInfo::id)
                    .allMatch(user::mayRead)) {
                try {
                    ledgers.add(LedgerView.of(
                            Ledger.of(runtime, name).within(TIMEOUT).status()));
                } catch (CoordinationException | LedgerException e) {
                    missing.put(name, String.valueOf(e.getMessage()));
                }
            }
        }
        return new LedgerList(ledgers, missing);
    }
}
