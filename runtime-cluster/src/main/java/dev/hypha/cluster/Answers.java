package dev.hypha.cluster;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// The answers of a cluster's nodes to one question, by node name.
///
/// @param answered the answer of each node that answered
/// @param unanswered why each other node did not answer: it could not be reached in time, or denied the question
/// @param <R> an answer
public record Answers<R>(Map<NodeId, R> answered, Map<NodeId, Failure> unanswered) {
    /// The error code of a node that does not have the function.
    private static final String UNKNOWN = "HYP-CALL-008";

    /// Copies the maps and sorts them by node name.
    public Answers {
        answered = Collections.unmodifiableMap(new TreeMap<>(answered));
        unanswered = Collections.unmodifiableMap(new TreeMap<>(unanswered));
    }

    /// Whether every node has answered.
    ///
    /// @return true if none is missing
    public boolean isComplete() {
        return unanswered.isEmpty();
    }

    /// The nodes of older versions, which do not know the question.
    List<NodeId> older() {
        return unanswered.entrySet().stream()
                .filter(each -> each.getValue().code().equals(UNKNOWN))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Replaces the reason why the [#older] nodes did not answer.
    Answers<R> explainingOlder(String reason) {
        Map<NodeId, Failure> explained = new TreeMap<>(unanswered);
        older().forEach(node -> explained.put(node, new Failure.Incompatible(UNKNOWN, reason, false)));
        return new Answers<>(answered, explained);
    }

    /// Leaves out the [#older] nodes, for a question whose answer is only an addition.
    Answers<R> withoutOlder() {
        Map<NodeId, Failure> missing = new TreeMap<>(unanswered);
        older().forEach(missing::remove);
        return new Answers<>(answered, missing);
    }

    /// Adds the answers that some of the missing nodes gave to a simpler question.
    <S> Answers<R> completedBy(Answers<S> simpler, Function<S, R> conversion) {
        Map<NodeId, R> all = new TreeMap<>(answered);
        all.putAll(simpler.map(conversion).answered);
        Map<NodeId, Failure> missing = new TreeMap<>(unanswered);
        missing.keySet().removeAll(all.keySet());
        missing.putAll(simpler.unanswered);
        return new Answers<>(all, missing);
    }

    <S> Answers<S> map(Function<R, S> conversion) {
        Map<NodeId, S> converted = new TreeMap<>();
        answered.forEach((node, answer) -> converted.put(node, conversion.apply(answer)));
        return new Answers<>(converted, unanswered);
    }

    /// Removes the answers that contain nothing.
    ///
    /// @param says whether an answer contains something
    /// @return the remaining answers, and all nodes that did not answer
    Answers<R> that(Predicate<R> says) {
        Map<NodeId, R> saying = new TreeMap<>(answered);
        saying.values().removeIf(says.negate());
        return new Answers<>(saying, unanswered);
    }
}
