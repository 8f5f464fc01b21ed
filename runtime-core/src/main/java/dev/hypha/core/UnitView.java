package dev.hypha.core;

import dev.hypha.NodeInfo;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.placement.internal.NodesView;
import dev.hypha.transport.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The units that the nodes of one view offer.
///
/// @param number the number of the view
/// @param active the active version by the name of each unit
/// @param wasIncomplete whether more offers were expected before `active` was read
record UnitView(long number, List<Destination> nodes, boolean wasIncomplete, Map<String, String> active) {
    static UnitView of(NodesView<Destination> view) {
        return new UnitView(
                view.number(),
                view.candidates(),
                isIncomplete(view.candidates()),
                UnitOffers.active(view.candidates().stream().map(each -> each.units)));
    }

    /// Returns the active version for a name that has one, and otherwise its argument.
    String versionOf(String unit) {
        return active.getOrDefault(unit, unit);
    }

    boolean isOffered(String version) {
        return nodes.stream().anyMatch(each -> each.offers(version));
    }

    /// Whether a worker is connecting, or has not reported its units yet.
    boolean mayChangeSoon() {
        return wasIncomplete || isIncomplete(nodes);
    }

    private static boolean isIncomplete(List<Destination> nodes) {
        return nodes.stream()
                .anyMatch(each -> each.info().state() == NodeInfo.State.CONNECTING
                        || (each.isUsable() && !each.units.isComplete()));
    }

    boolean isIdempotent(String version, long function) {
        return nodes.stream()
                .map(each -> each.units.find(version))
                .anyMatch(offer -> offer != null && offer.idempotent().contains(function));
    }

    static String whyNot(Destination node, String unit) {
        return node.link != null && !node.link.knows(Features.UNITS)
                ? "runs a release of Hypha without units"
                : node.units.whyNot(unit);
    }

    String whyNowhere(String unit) {
        return whyNot(nodes.stream().filter(each -> each.info().runsCalls()).toList(), unit);
    }

    /// Names each reason once, with the nodes that it applies to.
    static String whyNot(List<Destination> workers, String unit) {
        Map<String, List<String>> byReason = new TreeMap<>();
        workers.forEach(each -> byReason.computeIfAbsent(whyNot(each, unit), _ -> new ArrayList<>())
                .add(each.info().id().name()));
        StringBuilder text = new StringBuilder("no worker can run " + unit);
        byReason.forEach((reason, names) -> text.append(names.size() == 1 ? "; node " : "; each of ")
                .append(String.join(", ", names))
                .append(' ')
                .append(reason));
        return text + ". 'hypha unit ls' shows what is deployed and active";
    }
}
