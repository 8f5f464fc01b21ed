package dev.hypha.graph.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobStatus.State;
import dev.hypha.graph.JobWish;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverOrder;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every message says the same to the master of all jobs as to nodes that run graph jobs.
class GraphMessagesTest {
    private static final String USER = "spiffe://shop/client/ada";
    private static final NodeId NODE = new NodeId("one");
    private static final DriverId DRIVER = new DriverId("ranks-00000001", 3);
    private static final MasterSettings SETTINGS = new MasterSettings("file", Map.of("path", "/tmp/records"));
    private static final JobSpec SPEC = JobSpec.named("ranks")
            .source("rmat", Map.of("scale", "4"))
            .algorithm("wcc", Map.of())
            .execution(JobSpec.Execution.of(2))
            .build();
    private static final JobStatus.News NEWS =
            new JobStatus.News(3, "one", JobProgress.NONE, JobStatus.Timing.UNKNOWN, List.of("one", "two"));

    private static JobStatus status(State state, JobStatus.News news) {
        Optional<JobEnd> end = state.isEnd() ? Optional.of(new JobEnd(Optional.empty(), "HYP-X")) : Optional.empty();
        return new JobStatus("ranks-00000001", "ranks", state, Instant.EPOCH, news, end);
    }

    private static Set<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(each -> kinds(each).stream())
                        .collect(Collectors.toSet())
                : Set.of(type);
    }

    @Test
    void requestsAreKept() {
        List<GraphRequest> requests = Stream.<GraphRequest>concat(
                        Stream.of(
                                new GraphRequest.Who(),
                                new GraphRequest.Submit("00000001", SPEC, USER),
                                new GraphRequest.TakeOver("ranks", USER),
                                new GraphRequest.Jobs("ranks", USER),
                                new GraphRequest.Logs("ranks", 7, USER),
                                new GraphRequest.Workers(USER),
                                new GraphRequest.Register(NODE, 2),
                                new GraphRequest.Leave(NODE),
                                new GraphRequest.Allocate(DRIVER, 1, 3, 2, List.of(NODE), true),
                                new GraphRequest.Report(
                                        DRIVER, SPEC, 1, NEWS, List.of("a line"), 5, DriverOrder.PAUSE, List.of(USER)),
                                new GraphRequest.Ended(DRIVER, new JobEnd(Optional.empty(), "HYP-GRAPH-003 x"))),
                        Arrays.stream(JobWish.values()).map(wish -> new GraphRequest.Wish("ranks", wish, USER)))
                .toList();
        requests.forEach(each -> assertEquals(each, GraphRequest.of(each.read(), USER)));
        Set<Class<?>> tried = new HashSet<>();
        requests.forEach(each -> tried.add(each.getClass()));
        assertEquals(kinds(GraphRequest.class), tried, "every request");
    }

    @Test
    void answersAreKept() {
        List<JobStatus> statuses = Stream.concat(
                        Arrays.stream(State.values()).map(state -> status(state, NEWS)),
                        Stream.of(status(State.PAUSED, GraphNews.none(4))))
                .toList();
        List<GraphAnswer> answers = List.of(
                new GraphAnswer.Elsewhere(Optional.of(SETTINGS)),
                new GraphAnswer.Elsewhere(Optional.empty()),
                new GraphAnswer.Leading(9, SETTINGS),
                new GraphAnswer.Refused("HYP-GRAPH-008 no such job"),
                new GraphAnswer.Jobs(statuses, Collections.nCopies(statuses.size(), List.of(USER))),
                new GraphAnswer.Lines(List.of("a line"), 8),
                new GraphAnswer.Workers(List.of(new WorkerStatus("one", 2, 1, List.of("ranks-00000001")))),
                new GraphAnswer.Slots(List.of(NODE), 4),
                new GraphAnswer.Noted(DriverOrder.CANCEL, List.of(USER)));
        answers.forEach(each -> assertEquals(each, GraphAnswer.of(each.read())));
        Set<Class<?>> tried = new HashSet<>();
        answers.forEach(each -> tried.add(each.getClass()));
        assertEquals(kinds(GraphAnswer.class), tried, "every answer");
    }
}
