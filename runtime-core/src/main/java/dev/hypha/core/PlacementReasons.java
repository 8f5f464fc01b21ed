package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Explanation;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.NodeRefusal;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.placement.Placer;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.placement.internal.Eligible;
import dev.hypha.placement.internal.NodesView;
import dev.hypha.spi.FunctionDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Explains to people why nodes may or may not run a call.
final class PlacementReasons {
    private final NodesView<Destination> view;
    private final Call<?> call;
    private final Placement placement;

    PlacementReasons(NodesView<Destination> view, Call<?> call) {
        this.view = view;
        this.call = call;
        this.placement = call.placement();
    }

    /// Returns why a node may not run the call, or empty if it may.
    private Optional<String> refusal(Destination candidate) {
        if (candidate.info().state() == NodeInfo.State.CONNECTING) {
            return Optional.of("is not connected");
        }
        return Placer.refusal(candidate.info(), placement.rules()).or(() -> lack(candidate));
    }

    private Optional<String> lack(Destination candidate) {
        if (call.unit().isPresent()) {
            return call.unit().filter(unit -> !candidate.offers(unit)).map(unit -> UnitView.whyNot(candidate, unit));
        }
        return Optional.ofNullable(candidate.abilities.lacking(call.function().id()))
                .map(lack -> "has " + lack.of(call.function()));
    }

    /// The failure of the call if no node accepts it.
    Failure unplaced() {
        @Nullable Failure unable = unable();
        if (unable != null) {
            return unable;
        }
        List<NodeRefusal> refusals = new ArrayList<>();
        for (Destination candidate : view.candidates()) {
            refusals.add(new NodeRefusal(
                    candidate.info().id(), refusal(candidate).orElseGet(() -> Chooser.notTaken(placement.strategy()))));
        }
        return new Failure.Unplaceable(refusals);
    }

    /// The failure of the call if every node that its placement admits lacks the function, or the object on which
    /// the function runs.
    ///
    /// @return null if one of them has both, or if no node is admitted
    @Nullable
    Failure unable() {
        Eligible<Destination> admitted = view.eligible(placement.rules());
        FunctionDescriptor<?, ?> function = call.function();
        if (admitted.size() == 0 || view.eligible(call).size() > 0) {
            return null;
        }
        if (call.unit().isPresent()) {
            List<Destination> workers = IntStream.range(0, admitted.size())
                    .mapToObj(admitted::candidate)
                    .toList();
            return new Failure.Incompatible(
                    UnitOffers.MISSING, UnitView.whyNot(workers, call.unit().get()), false);
        }
        List<NodeId> without = new ArrayList<>();
        List<NodeId> unbound = new ArrayList<>();
        for (int i = 0; i < admitted.size(); i++) {
            Destination each = admitted.candidate(i);
            boolean known = each.abilities.lacking(function.id()) == Abilities.Lack.OBJECT;
            (known ? unbound : without).add(each.info().id());
        }
        @Nullable Class<?> type = function.receiverType();
        if (unbound.isEmpty() || type == null) {
            return failure(
                    Abilities.Lack.FUNCTION,
                    without,
                    "; is the same version of the function's jar there, compiled with the annotation processor, and"
                            + " does its module-info.java, if any, say 'provides dev.hypha.spi.Catalogue with ...'?");
        }
        return failure(
                Abilities.Lack.OBJECT,
                unbound,
                (without.isEmpty() ? "" : ", and " + names(without) + " not even the function")
                        + "; start a node with builder.bind(" + type.getSimpleName()
                        + ".class, object), or by a NodeSetup that the file " + SetupFinder.LIST + " names");
    }

    private Failure failure(Abilities.Lack lack, List<NodeId> nodes, String remedy) {
        return new Failure.Incompatible(
                lack.code(),
                names(nodes) + (nodes.size() == 1 ? " has " : " have ") + lack.of(call.function())
                        + ", and no other node may run the call" + remedy,
                false);
    }

    private static String names(List<NodeId> nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ")
                + nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
    }

    /// Explains where the call would go, and why.
    ///
    /// @param destination the chosen node, or null
    /// @param trouble why a node gets fewer calls, if it does
    Explanation explain(@Nullable Destination destination, Function<NodeId, Optional<String>> trouble) {
        Eligible<Destination> eligible = view.eligible(call);
        Optional<NodeId> chosen =
                Optional.ofNullable(destination).map(each -> each.info().id());
        List<Explanation.Verdict> verdicts = new ArrayList<>();
        for (Destination candidate : view.candidates()) {
            NodeId id = candidate.info().id();
            if (candidate.isAwaitedFor(call)) {
                verdicts.add(new Explanation.Verdict(id, true, 0, 0, "may run it when its connection resumes"));
                continue;
            }
            verdicts.add(refusal(candidate)
                    .map(why -> new Explanation.Verdict(id, false, 0, candidate.load(), why))
                    .orElseGet(() -> verdict(candidate, eligible, chosen, trouble.apply(id))));
        }
        return new Explanation(chosen, verdicts);
    }

    private Explanation.Verdict verdict(
            Destination candidate, Eligible<Destination> eligible, Optional<NodeId> chosen, Optional<String> trouble) {
        NodeId id = candidate.info().id();
        int score = 0;
        boolean suspected = true;
        for (int i = 0; i < eligible.size(); i++) {
            if (eligible.node(i).id().equals(id)) {
                score = eligible.score(i);
                suspected = false;
            }
        }
        String strategy = Strategy.words(placement.strategy());
        String reason;
        if (chosen.equals(Optional.of(id))) {
            reason = "chosen by " + strategy
                    + trouble.map(why -> ", for a trial: it " + why).orElse("");
        } else if (suspected) {
            reason = "may run it, but is suspected to be dead, and others are not";
        } else if (trouble.isPresent()) {
            reason = "may run it, but " + trouble.get();
        } else if (chosen.isEmpty()) {
            reason = Chooser.notTaken(placement.strategy());
        } else if (score < eligible.score(0)) {
            reason = "may run it, but others score " + eligible.score(0);
        } else {
            reason = "may run it, but " + strategy + " takes " + chosen.get();
        }
        return new Explanation.Verdict(id, true, score, candidate.load(), reason);
    }
}
