package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.Finding;
import dev.hypha.core.ProcessorUse;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The questions of one request to the workers. It skips those that are known to be silent, so that a stopped node
/// does not stall every page, and it reports them with those that fail to answer.
final class Inquiry {
    /// How long a node has to answer.
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Operator operator;
    private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, String> missing = new ConcurrentSkipListMap<>();

    /// A question to workers.
    @FunctionalInterface
    interface Question<R> {
        Answers<R> to(Operator operator) throws InterruptedException;
    }

    Inquiry(Operator operator, List<WorkerState> workers, Predicate<NodeId> readable) {
        this.operator = operator;
        for (WorkerState worker : workers) {
            if (worker.member().state() == ClusterNode.State.LEFT) {
                continue;
            }
            if (!readable.test(worker.id())) {
                missing.put(worker.id(), "the policy does not let this user read its state");
            } else if (worker.member().state() == ClusterNode.State.DEAD) {
                missing.put(worker.id(), "it was declared dead");
            } else {
                worker.silence().ifPresentOrElse(why -> missing.put(worker.id(), why), () -> asked.add(worker.id()));
            }
        }
    }

    /// Returns the answers by node. A node that does not answer is not asked again.
    <R> Map<NodeId, R> ask(Question<R> question) throws InterruptedException {
        Answers<R> answers = question.to(operator.asking(asked));
        answers.unanswered().forEach((node, why) -> {
            missing.put(node, reason(why));
            if (!(why instanceof Failure.Incompatible)) { // an older node can answer other questions
                asked.remove(node);
            }
        });
        if (answers.answered().isEmpty() && asked.isEmpty()) {
            for (Failure why : answers.unanswered().values()) {
                if (why instanceof Failure.Denied) {
                    throw error(why);
                }
            }
        }
        return answers.answered();
    }

    Map<TaskId, String> names(Collection<TaskId> ids) throws InterruptedException {
        return operator.asking(asked).names(ids);
    }

    /// Asks whether some tasks compute, and returns what adds the answer to an attempt of them.
    UnaryOperator<LiveAttempt> processorUses(Collection<TaskId> ids) throws InterruptedException {
        Map<NodeId, Map<TaskId, ProcessorUse>> uses =
                operator.asking(asked).processorUses(ids).answered();
        return attempt ->
                attempt.using(Optional.ofNullable(uses.get(attempt.node())).map(it -> it.get(attempt.id())));
    }

    /// The number of workers that are asked.
    int size() {
        return asked.size();
    }

    List<Unanswered> unanswered() {
        return missing.entrySet().stream()
                .map(each -> new Unanswered(each.getKey(), each.getValue()))
                .toList();
    }

    /// The error for a task that no node knows. It does not claim that the task has ended.
    ApiException unknown(TaskId id) {
        return notFound("no node that answered knows the task " + id
                + ": it has ended and was not kept, or it is on no node yet");
    }

    /// The error for a task that is not on a node now.
    ApiException notLive(TaskId id) {
        return notFound("the task " + id + " neither runs nor waits on a node that answered");
    }

    private ApiException notFound(String message) {
        return ApiException.Kind.NOT_FOUND.because(message
                + unanswered().stream()
                        .map(each -> "; it may be on " + each.node() + " (" + each.reason() + ")")
                        .collect(Collectors.joining()));
    }

    static String reason(Failure why) {
        return switch (why) {
            case Failure.TimedOut it -> "it did not answer within " + Finding.text(it.timeout());
            case Failure.Lost _, Failure.Unplaceable _ -> "the console has no connection to it";
            default -> why.message();
        };
    }

    /// The error for a request that a node has not carried out.
    static ApiException error(Failure why) {
        return switch (why) {
            case Failure.Denied _ -> ApiException.Kind.DENIED.because(why.message());
            case Failure.Threw it
            when it.thrown().isA(IllegalArgumentException.class.getName()) ->
                ApiException.Kind.INVALID.because(why.message());
            default -> ApiException.Kind.UNAVAILABLE.because("the node has not confirmed the request: " + reason(why));
        };
    }
}
