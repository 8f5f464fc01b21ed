package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ApplicationVersion;
import dev.hypha.cluster.Operator;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.NodeActivity;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Asks one worker for its activity each second. Each worker has its own thread, so a silent one delays no other.
final class NodeWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration PERIOD_MAX = Duration.ofSeconds(5);

    /// A node with millions of tasks takes long to answer, and is asked less often.
    private static final int PAUSE_PER_ANSWER = 5;

    private final NodeId node;
    private final long incarnation;
    private final Operator operator;
    private final FailureCopies failures;
    private final BackgroundLoop loop;
    private volatile Optional<Reading> reading = Optional.empty();
    private volatile Optional<String> silence = Optional.empty();
    private volatile WorkerDetails details = WorkerDetails.NONE;

    /// Whether the worker has a version that reports no details.
    private boolean isOlder;

    private final Set<Addition> lacking = EnumSet.noneOf(Addition.class);

    /// The details that only later versions report.
    private enum Addition {
        PROCESSORS,
        LIMITS,
        UNSEEN_FAILURES
    }

    /// A report of the worker, and the rates since the one before.
    record Reading(NodeActivity activity, long nanos, Series.Sample sample) {}

    NodeWatch(ClusterNode member, Operator operator, FailureCopies failures) {
        this.node = member.id();
        this.incarnation = member.incarnation();
        this.operator = operator.asking(List.of(node));
        this.failures = failures;
        this.loop = new BackgroundLoop("hypha-console-" + node, this::poll).start();
    }

    private Duration poll() throws InterruptedException {
        long begin = System.nanoTime();
        ask();
        long pause = silence.isPresent() ? 0 : PAUSE_PER_ANSWER * (System.nanoTime() - begin);
        if (reading.filter(it -> it.sample().hasNewFailures()).isPresent()) {
            failures.copyFrom(operator);
        }
        return Duration.ofNanos(Math.clamp(pause, PERIOD.toNanos(), PERIOD_MAX.toNanos()));
    }

    private void ask() throws InterruptedException {
        Answers<NodeActivity> answers = operator.activity();
        long now = System.nanoTime();
        @Nullable NodeActivity answer = answers.answered().get(node);
        if (answer != null && details.release().isEmpty()) {
            details = details.with(
                    Optional.ofNullable(operator.releases().answered().get(node)));
        }
        if (answer != null && !isOlder) {
            askForDetails(answer); // first, so that no slow function is shown without what it waits for
        }
        Optional<Reading> before = reading;
        Duration since = Duration.ofNanos(before.map(it -> now - it.nanos()).orElse(0L));
        reading = Optional.ofNullable(answer)
                .map(activity ->
                        new Reading(activity, now, Series.Sample.of(activity, before.map(Reading::activity), since)));
        silence = Optional.ofNullable(answers.unanswered().get(node)).map(Inquiry::reason);
    }

    private void askForDetails(NodeActivity activity) throws InterruptedException {
        Optional<ApplicationVersion> application = details.application();
        if (application.isEmpty()) {
            Answers<ApplicationVersion> answers = operator.applications();
            application = Optional.ofNullable(answers.answered().get(node));
            isOlder = application.isEmpty() && answers.isComplete();
        }
        if (application.isPresent()) {
            details = new WorkerDetails(
                    details.release(),
                    application,
                    mayHaveSlowParents(activity) ? operator.waits().answered().getOrDefault(node, Map.of()) : Map.of(),
                    operator.avoidances().answered().getOrDefault(node, List.of()),
                    askUnlessOlder(Addition.PROCESSORS, Operator::processors),
                    askForLimits(activity),
                    askUnlessOlder(Addition.UNSEEN_FAILURES, it -> it.failures().unseen())
                            .orElse(Map.of()));
        }
    }

    /// Does not ask again if the version of the worker lacks the question.
    private <R> Optional<R> askUnlessOlder(Addition addition, Inquiry.Question<R> question)
            throws InterruptedException {
        if (lacking.contains(addition)) {
            return Optional.empty();
        }
        Answers<R> answers = question.to(operator);
        if (answers.answered().isEmpty() && answers.isComplete()) {
            lacking.add(addition);
        }
        return Optional.ofNullable(answers.answered().get(node));
    }

    private List<FunctionLimit> askForLimits(NodeActivity activity) throws InterruptedException {
        return activity.functions().values().stream()
                        .allMatch(each -> each.load().queued() == 0)
                ? List.of()
                : askUnlessOlder(Addition.LIMITS, Operator::limits).orElse(List.of());
    }

    private static boolean mayHaveSlowParents(NodeActivity activity) {
        return activity.functions().values().stream()
                .anyMatch(function -> function.load().waiting() > 0
                        && function.longestRun().compareTo(FunctionDiagnosis.NOTICEABLE) >= 0);
    }

    /// Whether a member is still the process that is watched. A restarted one may run other code.
    boolean follows(ClusterNode member) {
        return member.incarnation() == incarnation;
    }

    WorkerDetails details() {
        return details;
    }

    Optional<Reading> reading() {
        return reading;
    }

    Optional<String> silence() {
        return silence;
    }

    void stop() {
        loop.close();
    }
}
