package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.job.JobCommands.Job;
import dev.hypha.cli.internal.job.JobCommands.Summary;
import dev.hypha.graph.GraphException;
import dev.hypha.jobs.internal.JobsLibrary;
import dev.hypha.stream.StreamException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Finds the job that a user means by an id or a name, among all kinds.
///
/// An id wins over a name. Of the jobs with one name, the one that has not ended is meant, or else the latest.
final class JobFinder {
    /// How long to wait for more jobs of a name once one is found. The master of another kind may be down.
    private static final Duration SAME_NAME_TIMEOUT = Duration.ofSeconds(2);

    static final String NO_MASTER = "no master of jobs runs; " + JobsLibrary.REMEDY;

    private record Match(JobCommands kind, Summary job) {}

    private JobFinder() {}

    static Job find(List<JobCommands> kinds, DistributedRuntime runtime, String job) throws InterruptedException {
        try (KindQuestions<List<Summary>> lists = new KindQuestions<>(kinds, kind -> kind.list(runtime))) {
            List<Match> matches = new ArrayList<>();
            for (JobCommands kind : kinds) {
                for (Summary each : listed(lists, kind, !matches.isEmpty())) {
                    if (each.id().equals(job)) {
                        return kind.find(runtime, job);
                    }
                    if (each.name().equals(job)) {
                        matches.add(new Match(kind, each));
                    }
                }
            }
            return matches.isEmpty()
                    ? findUnlisted(KindQuestions.askInTurn(kinds, lists::answer), runtime, job)
                    : kindOfMeant(matches, job).find(runtime, job);
        }
    }

    private static List<Summary> listed(KindQuestions<List<Summary>> lists, JobCommands kind, boolean hasMatch)
            throws InterruptedException {
        try {
            return hasMatch ? lists.answerWithin(kind, SAME_NAME_TIMEOUT).orElse(List.of()) : lists.answer(kind);
        } catch (RuntimeException e) {
            return List.of(); // it is thrown later, unless another kind has the job
        }
    }

    private static JobCommands kindOfMeant(List<Match> matches, String name) {
        List<Match> running =
                matches.stream().filter(match -> !match.job().state().isEnd()).toList();
        if (running.stream().map(Match::kind).distinct().count() > 1) {
            throw refusal("several jobs are called '" + name + "': "
                    + running.stream()
                            .map(match -> "the " + match.kind().noun() + " "
                                    + match.job().id())
                            .collect(Collectors.joining(", "))
                    + "; name one by its id");
        }
        return Collections.max(
                        running.isEmpty() ? matches : running,
                        Comparator.comparing(match -> match.job().submitted()))
                .kind();
    }

    /// If only one kind has jobs, its own error says most.
    private static Job findUnlisted(Map<JobCommands, List<Summary>> lists, DistributedRuntime runtime, String job)
            throws InterruptedException {
        int total = lists.values().stream().mapToInt(List::size).sum();
        for (Map.Entry<JobCommands, List<Summary>> each : lists.entrySet()) {
            if (each.getValue().size() == total && (total > 0 || each.getKey().hasMaster(runtime))) {
                return each.getKey().find(runtime, job);
            }
        }
        throw total > 0
                ? missing(job)
                : new GraphException(GraphException.Kind.MASTER, "the job '" + job + "' is not known, as " + NO_MASTER);
    }

    static RuntimeException missing(String job) {
        return refusal("there is no job '" + job + "'; 'hypha job ls' lists the jobs");
    }

    /// These refusals concern all kinds, but codes never change, and they have that of streams.
    private static RuntimeException refusal(String message) {
        return new StreamException(StreamException.Kind.REQUEST, message);
    }
}
