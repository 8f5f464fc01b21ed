package dev.hypha.core.internal.frames;

import dev.hypha.Failure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The decisions about one chain of callers, by the numbers of this node's functions. They are looked up for each
/// call, without an allocation, until the rules or the node's labels change.
public final class Verdicts {
    /// The decision whether a chain of callers may call a function.
    ///
    /// @param refusal null if they may
    /// @param rule the rule that refuses; empty if no rule allows the call
    public record Verdict(@Nullable Failure refusal, String rule) {
        public static final Verdict ALLOWED = new Verdict(null, "");
    }

    private final long revision;
    private final Map<String, String> labels;
    /// Written by any thread. If a thread does not see the decision of another one yet, it decides again.
    private final @Nullable Verdict[] byFunction;

    /// The functions of units come and go, so they have no numbers.
    private final Map<String, Verdict> byName = new ConcurrentHashMap<>();

    /// @param revision the revision of the rules, read before the first decision
    /// @param labels the labels of the node, read before the first decision
    /// @param functions the number of functions that the node has
    public Verdicts(long revision, Map<String, String> labels, int functions) {
        this.revision = revision;
        this.labels = labels;
        this.byFunction = new @Nullable Verdict[functions];
    }

    @SuppressWarnings("ReferenceEquality") // a change creates another object
    public boolean areOf(long rules, Map<String, String> node) {
        return revision == rules && labels == node;
    }

    /// Returns the decision about a function, or null if there is none yet.
    ///
    /// @param function its number on this node
    @Nullable
    public Verdict of(int function) {
        return byFunction[function];
    }

    /// Returns the decision about a function of a unit, and makes it if necessary.
    public Verdict of(String function, Supplier<Verdict> decision) {
        @Nullable Verdict known = byName.get(function);
        return known != null ? known : byName.computeIfAbsent(function, _ -> decision.get());
    }

    public void put(int function, Verdict verdict) {
        byFunction[function] = verdict;
    }
}
