package dev.hypha.core;

import dev.hypha.Taint;
import dev.hypha.core.internal.frames.FactsFrame;
import java.util.List;
import java.util.Map;

/// The labels and taints of a node: those that it claims, and the restricted labels that are proven.
final class NodeFacts {
    private final NodeSpec spec;
    private volatile Runnable unwatch = () -> {};
    private volatile FactsFrame claimed;
    /// The claimed and the proven labels. The map is replaced whenever they change.
    private volatile Map<String, String> labels;

    NodeFacts(NodeSpec spec) {
        this.spec = spec;
        NodeSpec.NodeIdentity identity = spec.identity();
        this.claimed = new FactsFrame(identity.advertised(identity.labels()), identity.taints());
        this.labels = joined(claimed);
    }

    /// Follows changes of the proven labels.
    ///
    /// @param changed runs when the proven labels have changed
    void watch(Runnable changed) {
        unwatch = spec.proof().watch(() -> {
            proved();
            changed.run();
        });
    }

    private Map<String, String> joined(FactsFrame facts) {
        return LabelProof.join(
                NodeAmounts.hiddenIn(facts.labels()), spec.proof().own());
    }

    private synchronized void proved() {
        labels = joined(claimed);
    }

    /// The labels and taints that the node claims.
    FactsFrame claimed() {
        return claimed;
    }

    /// All labels of the node, except those of its [NodeAmounts].
    Map<String, String> labels() {
        return labels;
    }

    /// Changes the claimed labels.
    ///
    /// @param wanted all labels, except restricted ones and those that represent the node's resources
    /// @return the labels and taints that the node claims now
    /// @throws IllegalArgumentException `HYP-AUTH-005` if some are restricted
    synchronized FactsFrame labels(Map<String, String> wanted) {
        spec.proof().check(wanted);
        return claim(new FactsFrame(spec.identity().advertised(wanted), claimed.taints()));
    }

    /// Changes the taints.
    ///
    /// @return the labels and taints that the node claims now
    synchronized FactsFrame taints(List<Taint> taints) {
        return claim(new FactsFrame(claimed.labels(), taints));
    }

    private FactsFrame claim(FactsFrame changed) {
        claimed = changed;
        labels = joined(changed);
        return changed;
    }

    /// Stops following changes of the proven labels.
    void close() {
        unwatch.run();
    }
}
