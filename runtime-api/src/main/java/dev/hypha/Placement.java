package dev.hypha;

import dev.hypha.spi.NeedResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Defines on which nodes a call may run, and how one of them is chosen. An immutable value, checked when it is
/// created.
///
/// ```java
/// Placement.selecting("zone in (eu-1, eu-2), mem-gb > 16")
///         .or("dedicated = batch")
///         .preferring(50, "disk = ssd")
///         .tolerating("spot")
///         .requiring("gpu", 1)
/// ```
///
/// The terms and rules are those of Kubernetes: a node has labels and taints, a placement selects by labels and
/// tolerates taints. `docs/placement.md` explains them with examples.
///
/// @param rules which nodes may run the call, and which of them are preferred
/// @param strategy how one of the best nodes is chosen
/// @param rejecting whether a node without free resources rejects the call at once instead of queueing it
public record Placement(Rules rules, Strategy strategy, boolean rejecting) {
    /// The least loaded of all nodes without taints.
    public static final Placement ANY = new Placement(Rules.NONE, Strategy.LEAST_LOADED, false);

    /// Which nodes may run a call, and which of them are preferred.
    ///
    /// @param required selectors, at least one of which must match the node's labels; an empty list allows every
    ///     node
    /// @param preferred preferences that raise a node's score
    /// @param tolerations the taints that do not keep the call away
    /// @param node the only node it may run on, or empty
    /// @param resources the amounts of named resources that the call holds while it is on a node
    public record Rules(
            List<Selector> required,
            List<Preference> preferred,
            List<Toleration> tolerations,
            Optional<NodeId> node,
            Map<String, Long> resources) {
        /// Every node without taints.
        public static final Rules NONE = new Rules(List.of(), List.of(), List.of(), Optional.empty(), Map.of());

        /// Copies the collections and checks the amounts.
        public Rules {
            required = List.copyOf(required);
            preferred = List.copyOf(preferred);
            tolerations = List.copyOf(tolerations);
            resources = Map.copyOf(resources);
            resources.forEach((name, amount) -> {
                if (name.isEmpty() || amount < 1) {
                    throw new IllegalArgumentException(
                            "a call requires at least 1 of a named resource, was " + amount + " of '" + name + "'");
                }
            });
        }
    }

    /// Nodes whose labels satisfy a selector.
    ///
    /// @param selector requirements joined by commas, all of which must hold: `key`, `!key`, `key = value`,
    ///     `key != value`, `key in (a, b)`, `key notin (a, b)`, `key > 4`, `key < 4`; empty for every node
    /// @return the placement
    /// @throws IllegalArgumentException if the text cannot be parsed; the message gives the position
    public static Placement selecting(String selector) {
        return selecting(Selector.parse(selector));
    }

    /// Nodes whose labels satisfy a selector.
    ///
    /// @param selector the selector, such as one made by [Selector#where]
    /// @return the placement
    public static Placement selecting(Selector selector) {
        return selector.requirements().isEmpty() ? ANY : ANY.requiringOneOf(List.of(selector));
    }

    /// Exactly this node. `NoSchedule` taints are ignored because the caller named the node; `NoExecute` taints
    /// are not. After a restart, calls go to the new node of that name; see [#onIncarnation].
    ///
    /// @param node the node
    /// @return the placement
    public static Placement onNode(NodeId node) {
        return ANY.pinnedTo(node);
    }

    /// Like [#onNode], but only until that node restarts or is replaced. Calls are then `Unplaceable`.
    ///
    /// @param incarnation from [DistributedRuntime#incarnationOf]
    /// @return the placement
    public static Placement onIncarnation(NodeIncarnation incarnation) {
        return selecting(Selector.where(NodeLabels.INCARNATION).in(Long.toString(incarnation.number())))
                .pinnedTo(incarnation.node());
    }

    /// Nodes that have GPUs: a label `gpu`, or at least one of the resource `gpu`.
    ///
    /// @return the placement
    public static Placement onGpuNodes() {
        return selecting(NodeLabels.GPU).or(NodeLabels.resource(NodeLabels.GPU) + " > 0");
    }

    /// Nodes of a zone, by the label [NodeLabels#ZONE].
    ///
    /// @param zone the zone
    /// @return the placement
    public static Placement inZone(String zone) {
        return selecting(Selector.where(NodeLabels.ZONE).in(zone));
    }

    /// The same placement, also on nodes that satisfy another selector.
    ///
    /// @param selector as of [#selecting(String)], not empty
    /// @return the new placement
    /// @throws IllegalArgumentException if this placement has no selector yet to which this could be an
    ///     alternative
    public Placement or(String selector) {
        return or(Selector.parse(selector));
    }

    /// The same placement, also on nodes that satisfy another selector.
    ///
    /// @param selector the selector, not empty: in Kubernetes an empty term matches nothing, which is never
    ///     intended
    /// @return the new placement
    /// @throws IllegalArgumentException if this placement has no selector yet to which this could be an
    ///     alternative
    public Placement or(Selector selector) {
        if (rules.required().isEmpty() || selector.requirements().isEmpty()) {
            throw new IllegalArgumentException("an alternative needs a selector on both sides, had '" + rules.required()
                    + "' or '" + selector + "'; without any selector every node is selected");
        }
        List<Selector> terms = new ArrayList<>(rules.required());
        terms.add(selector);
        return requiringOneOf(terms);
    }

    private Placement requiringOneOf(List<Selector> terms) {
        return with(new Rules(terms, rules.preferred(), rules.tolerations(), rules.node(), rules.resources()));
    }

    /// The same placement, preferring nodes that satisfy a selector.
    ///
    /// @param weight from 1 to 100; a node's score is the sum of the weights of all preferences that it satisfies
    /// @param selector as of [#selecting(String)]
    /// @return the new placement
    public Placement preferring(int weight, String selector) {
        return preferring(new Preference(weight, Selector.parse(selector)));
    }

    /// The same placement with an additional preference.
    ///
    /// @param preference the preference
    /// @return the new placement
    public Placement preferring(Preference preference) {
        List<Preference> more = new ArrayList<>(rules.preferred());
        more.add(preference);
        return with(new Rules(rules.required(), more, rules.tolerations(), rules.node(), rules.resources()));
    }

    /// The same placement, also on nodes with a taint of this key, whatever its value and effect.
    ///
    /// @param taintKey the key
    /// @return the new placement
    public Placement tolerating(String taintKey) {
        return tolerating(Toleration.exists(taintKey));
    }

    /// The same placement, also on nodes with a `NoExecute` taint of this key, for a limited time.
    ///
    /// @param taintKey the key
    /// @param lasting how long a call may stay on such a node before it is evicted
    /// @return the new placement
    public Placement tolerating(String taintKey, Duration lasting) {
        return tolerating(Toleration.exists(taintKey).lasting(lasting));
    }

    /// The same placement with an additional toleration.
    ///
    /// @param toleration the toleration
    /// @return the new placement
    public Placement tolerating(Toleration toleration) {
        List<Toleration> more = new ArrayList<>(rules.tolerations());
        more.add(toleration);
        return with(new Rules(rules.required(), rules.preferred(), more, rules.node(), rules.resources()));
    }

    /// The same placement, on exactly this node; see [#onNode].
    ///
    /// @param node the node
    /// @return the new placement
    public Placement pinnedTo(NodeId node) {
        return with(new Rules(
                rules.required(), rules.preferred(), rules.tolerations(), Optional.of(node), rules.resources()));
    }

    /// The same placement, on nodes that have at least this amount of a resource. The call waits on its node
    /// until the amount is free, and holds it from its admission to its end.
    ///
    /// @param resource the name of the resource
    /// @param amount at least 1; replaces the amount that was set before for the same resource
    /// @return the new placement
    public Placement requiring(String resource, long amount) {
        Map<String, Long> more = new TreeMap<>(rules.resources());
        more.put(resource, amount);
        return with(new Rules(rules.required(), rules.preferred(), rules.tolerations(), rules.node(), more));
    }

    /// The same placement, without queueing for resources: a node whose resources are in use rejects the call,
    /// which then tries the next node.
    ///
    /// @return the new placement
    public Placement orReject() {
        return new Placement(rules, strategy, true);
    }

    /// The same placement with another strategy for choosing one of the best nodes.
    ///
    /// @param chosen the strategy
    /// @return the new placement
    public Placement by(Strategy chosen) {
        return new Placement(rules, chosen, rejecting);
    }

    /// This placement for a call that had another one. It may come from a call of another function, whose limit
    /// does not apply.
    Placement withNeedsOf(Placement before, String function) {
        if (rules.resources().isEmpty() && before.rules.resources().isEmpty()) {
            return this;
        }
        Map<String, Long> all = new TreeMap<>(rules.resources());
        all.keySet().removeIf(name -> NeedResources.isLimit(name) && !name.equals(NeedResources.limitOf(function)));
        before.rules.resources().forEach((name, amount) -> {
            if (NeedResources.isNeed(name)) {
                all.put(name, amount);
            }
        });
        return all.equals(rules.resources())
                ? this
                : with(new Rules(rules.required(), rules.preferred(), rules.tolerations(), rules.node(), all));
    }

    private Placement with(Rules changed) {
        return new Placement(changed, strategy, rejecting);
    }

    /// The parts that differ from [#ANY].
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        rules.node().ifPresent(it -> parts.add("node " + it));
        if (!rules.required().isEmpty()) {
            parts.add(rules.required().stream()
                    .map(term -> "(" + term + ")")
                    .reduce((left, right) -> left + " or " + right)
                    .orElse(""));
        }
        if (!rules.preferred().isEmpty()) {
            parts.add("preferring " + rules.preferred());
        }
        if (!rules.tolerations().isEmpty()) {
            parts.add("tolerating " + rules.tolerations());
        }
        if (!rules.resources().isEmpty()) {
            parts.add("requiring " + resourcesText() + (rejecting ? " or rejected" : ""));
        }
        if (!strategy.equals(Strategy.LEAST_LOADED)) {
            parts.add("by " + strategy);
        }
        return parts.isEmpty() ? "any node" : String.join(" ", parts);
    }

    private String resourcesText() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        new TreeMap<>(rules.resources())
                .forEach((name, amount) ->
                        text.add(NeedResources.isNeed(name) ? NeedResources.text(name, amount) : name + "=" + amount));
        return text.toString();
    }
}
