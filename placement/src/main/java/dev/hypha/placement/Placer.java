package dev.hypha.placement;

import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.Placement.Rules;
import dev.hypha.Preference;
import dev.hypha.Selector;
import dev.hypha.Taint;
import dev.hypha.Toleration;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which nodes may run a call, and how suitable each of them is, by the rules of Kubernetes.
///
/// The methods that are called for every node ([#admits], [#reluctance], [#preference]) allocate no memory. Only
/// [#refusal] creates texts, for people.
public final class Placer {
    private Placer() {}

    /// Whether a node may run calls of a placement.
    ///
    /// A node that is only not connected yet is not refused here: see [NodeInfo#state].
    ///
    /// @param node the node
    /// @param rules the requirements of the call
    /// @return true if it may
    public static boolean admits(NodeInfo node, Rules rules) {
        return node.runsCalls()
                && node.state() != NodeInfo.State.DRAINING
                && node.state() != NodeInfo.State.LEFT
                && (rules.node().isEmpty() || rules.node().get().equals(node.id()))
                && selects(node, rules)
                && hasResources(node, rules)
                && forbidding(node.taints(), rules) == null;
    }

    /// Whether a node's labels match a placement. Ignores its taints.
    ///
    /// @param node the node
    /// @param rules the requirements of the call
    /// @return true if they match
    public static boolean selects(NodeInfo node, Rules rules) {
        List<Selector> terms = rules.required();
        for (int i = 0; i < terms.size(); i++) {
            if (terms.get(i).matches(node.labels())) {
                return true;
            }
        }
        return terms.isEmpty();
    }

    private static boolean hasResources(NodeInfo node, Rules rules) {
        return rules.resources().isEmpty() || lacking(node, rules) == null;
    }

    private static @Nullable String lacking(NodeInfo node, Rules rules) {
        for (var each : rules.resources().entrySet()) {
            if (!has(node, each.getKey(), each.getValue())) {
                return each.getKey();
            }
        }
        return null;
    }

    private static boolean has(NodeInfo node, String resource, long amount) {
        if (NeedResources.isNeed(resource) && !reportsAmounts(node)) {
            // Another node is of an earlier release. This one is given as programs see it, and checks needs itself.
            return node.local();
        }
        return NeedResources.isLimit(resource) || node.resource(resource) >= amount;
    }

    private static boolean reportsAmounts(NodeInfo node) {
        return node.resource(NeedResources.PROCESSORS) > 0;
    }

    /// Names all needs that a node cannot meet, so that they can be corrected together.
    private static String unmetNeeds(NodeInfo node, Rules rules) {
        Stream<Map.Entry<String, Long>> unmet = rules.resources().entrySet().stream()
                .filter(each -> NeedResources.isNeed(each.getKey()) && !has(node, each.getKey(), each.getValue()))
                .sorted(Map.Entry.comparingByKey());
        return reportsAmounts(node)
                ? unmet.map(each -> shortage(node, each.getKey(), each.getValue()))
                        .collect(Collectors.joining("; and "))
                : "is of an earlier release, which knows no declared needs, and the call needs "
                        + unmet.map(each -> NeedResources.text(each.getKey(), each.getValue()))
                                .collect(Collectors.joining(" and "));
    }

    private static String shortage(NodeInfo node, String resource, long needed) {
        if (resource.equals(NeedResources.PROCESS_MEMORY)
                && !node.labels().containsKey(NodeLabels.resource(resource))) {
            return "is of an earlier release, which cannot run a function with @OwnProcess; upgrade it";
        }
        long present = node.resource(resource);
        String has = NeedResources.text(resource, present);
        String needs = NeedResources.text(resource, needed);
        return "has " + has + " for calls, but the call needs "
                + (has.equals(needs) ? MemorySizes.text(needed - present) + " more" : needs)
                + (resource.equals(NeedResources.PROCESS_MEMORY)
                        ? " (give it more memory, as by hypha run --memory, or a larger -D" + resource
                                + ", or lower the memory of @OwnProcess or the processMemory of the call)"
                        : "");
    }

    /// Returns the first taint that keeps the call away, or null. A call that names its node bypasses the
    /// scheduler, like a pod with a `nodeName`, so only `NoExecute` can keep it away.
    private static @Nullable Taint forbidding(List<Taint> taints, Rules rules) {
        for (int i = 0; i < taints.size(); i++) {
            Taint taint = taints.get(i);
            boolean forbids = taint.effect() == Taint.Effect.NO_EXECUTE
                    || (taint.effect() == Taint.Effect.NO_SCHEDULE
                            && rules.node().isEmpty());
            if (forbids && !tolerated(taint, rules.tolerations())) {
                return taint;
            }
        }
        return null;
    }

    /// Explains in words why a node may not run calls of a placement.
    ///
    /// @param node the node
    /// @param rules the requirements of the call
    /// @return the reason; empty if [#admits] returns true
    public static Optional<String> refusal(NodeInfo node, Rules rules) {
        if (!node.runsCalls()) {
            return Optional.of("is a client and runs no calls");
        }
        if (node.state() == NodeInfo.State.DRAINING) {
            return Optional.of("is draining");
        }
        if (node.state() == NodeInfo.State.LEFT) {
            return Optional.of("has left");
        }
        if (rules.node().isPresent() && !rules.node().get().equals(node.id())) {
            return Optional.of("is not " + rules.node().get());
        }
        if (!selects(node, rules)) {
            return Optional.of(rules.required().stream()
                    .map(term -> unsatisfied(node, term))
                    .collect(Collectors.joining("; and ")));
        }
        @Nullable String resource = lacking(node, rules);
        if (resource != null && NeedResources.isNeed(resource)) {
            return Optional.of(unmetNeeds(node, rules));
        }
        if (resource != null) {
            return Optional.of("has " + node.resource(resource) + " of the resource " + resource + ", "
                    + rules.resources().get(resource) + " are required");
        }
        @Nullable Taint taint = forbidding(node.taints(), rules);
        return taint == null
                ? Optional.empty()
                : Optional.of("has the taint " + taint + ", which the call does not tolerate");
    }

    private static String unsatisfied(NodeInfo node, Selector term) {
        for (var requirement : term.requirements()) {
            if (!requirement.matches(node.labels())) {
                if (requirement.key().equals(NodeLabels.INCARNATION)) {
                    return "has restarted or was replaced, and the call names its earlier incarnation, whose memory is"
                            + " lost";
                }
                return "does not satisfy '" + requirement + "': "
                        + (node.labels().containsKey(requirement.key())
                                ? requirement.key() + " is " + node.labels().get(requirement.key())
                                : "has no label " + requirement.key());
            }
        }
        throw new IllegalArgumentException("node " + node.id() + " satisfies '" + term + "'");
    }

    /// Counts the taints that make a node less suitable, but do not forbid it.
    ///
    /// @param node a node that is admitted
    /// @param rules the requirements of the call
    /// @return the number of untolerated `PreferNoSchedule` taints; fewer is better
    public static int reluctance(NodeInfo node, Rules rules) {
        int count = 0;
        List<Taint> taints = node.taints();
        for (int i = 0; i < taints.size(); i++) {
            Taint taint = taints.get(i);
            if (taint.effect() == Taint.Effect.PREFER_NO_SCHEDULE && !tolerated(taint, rules.tolerations())) {
                count++;
            }
        }
        return count;
    }

    /// Computes how well a node matches the preferences of the call.
    ///
    /// @param node a node that is admitted
    /// @param rules the requirements of the call
    /// @return the sum of the weights of the preferences that its labels satisfy
    public static int preference(NodeInfo node, Rules rules) {
        int sum = 0;
        List<Preference> preferred = rules.preferred();
        for (int i = 0; i < preferred.size(); i++) {
            if (preferred.get(i).selector().matches(node.labels())) {
                sum += preferred.get(i).weight();
            }
        }
        return sum;
    }

    /// Returns how long a call may stay on a node with these taints.
    ///
    /// @param taints the node's taints; only those of `NoExecute` count
    /// @param tolerations the tolerations of the call
    /// @return 0 or less if it may not stay; [Long#MAX_VALUE] if it may stay for ever; otherwise the shortest
    ///     time in nanoseconds of the tolerations that match a taint
    public static long toleratedNanos(List<Taint> taints, List<Toleration> tolerations) {
        long shortest = Long.MAX_VALUE;
        for (Taint taint : taints) {
            if (taint.effect() != Taint.Effect.NO_EXECUTE) {
                continue;
            }
            if (!tolerated(taint, tolerations)) {
                return 0;
            }
            for (Toleration toleration : tolerations) {
                if (toleration.lasting().isPresent() && toleration.tolerates(taint)) {
                    shortest = Math.min(shortest, nanos(toleration.lasting().get()));
                }
            }
        }
        return shortest;
    }

    private static long nanos(Duration time) {
        try {
            return time.toNanos();
        } catch (ArithmeticException e) {
            return time.isNegative() ? 0 : Long.MAX_VALUE; // the maximum is 292 years
        }
    }

    /// Whether one of the tolerations tolerates a taint.
    ///
    /// @param taint the taint
    /// @param tolerations the tolerations
    /// @return true if one does
    public static boolean tolerated(Taint taint, List<Toleration> tolerations) {
        for (int i = 0; i < tolerations.size(); i++) {
            if (tolerations.get(i).tolerates(taint)) {
                return true;
            }
        }
        return false;
    }
}
