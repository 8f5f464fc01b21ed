package dev.hypha.console.internal.cluster;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Topology;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The routes, the screen and the findings of coordination. The groups come from a copy that a thread refreshes.
final class CoordinationPart implements ConsolePart {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FINDINGS_MAX = 3;
    private static final QueryParameter<String> NAME = QueryParameter.text("name", "A part of the lock's name.");

    private final Coordination coordination;
    private final BackgroundLoop watcher;
    private volatile GroupList groups = new GroupList("none", List.of(), List.of());

    record GroupList(String algorithm, List<Topology.GroupInfo> groups, List<String> problems) {}

    record LockList(List<LockInfo> locks, int total) {}

    CoordinationPart(ClusterRuntime runtime) {
        coordination = Coordination.of(runtime).within(TIMEOUT);
        watcher = new BackgroundLoop("console-coordination", () -> {
                    groups = look();
                    return Duration.ofSeconds(1);
                })
                .start();
    }

    private GroupList look() throws InterruptedException {
        try {
            Topology now = coordination.topology();
            return now.algorithm().equals("none") && !groups.algorithm().equals("none")
                    ? new GroupList(groups.algorithm(), List.of(), List.of("no node that keeps the state answers"))
                    : new GroupList(now.algorithm(), now.groups(), now.problems());
        } catch (CoordinationException e) {
            return new GroupList(groups.algorithm(), List.of(), List.of(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public List<Route> routes() {
        Stream<Route> own = Stream.of(
                Route.get("/coordination", "Lists the consensus groups with their leaders and replicas.")
                        .answers(GroupList.class, _ -> groups),
                Route.get("/locks", "Lists locks and their waiters, those with the most waiters first.")
                        .query(NAME, QueryParameter.LIMIT)
                        .answers(LockList.class, this::locks));
        return Stream.concat(own, new RegisterRoutes(coordination).routes().stream())
                .toList();
    }

    private LockList locks(ApiRequest request) throws InterruptedException {
        String name = request.get(NAME);
        long limit = request.get(QueryParameter.LIMIT);
        try {
            List<LockInfo> found = coordination.locks().stream()
                    .filter(lock -> lock.name().contains(name))
                    .sorted(Comparator.comparingInt(lock -> -lock.waiters().size()))
                    .toList();
            return new LockList(found.stream().limit(limit).toList(), found.size());
        } catch (CoordinationException e) {
            throw ApiException.Kind.UNAVAILABLE.because(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<Page> page() {
        return Optional.of(Page.of("coordination", "Coordination", CoordinationPart.class));
    }

    @Override
    public Page.Group pageGroup() {
        return Page.Group.CLUSTER;
    }

    @Override
    public List<Finding> findings() {
        GroupList now = groups;
        if (now.problems().isEmpty()) {
            return List.of();
        }
        boolean works = !now.groups().isEmpty()
                && now.groups().stream().allMatch(group -> group.leader().isPresent());
        return List.of(new Finding(
                works ? Finding.Severity.UNUSUAL : Finding.Severity.FAILING,
                works ? "Coordination is missing a replica" : "Locks and registers are not available",
                now.problems().stream().limit(FINDINGS_MAX).collect(Collectors.joining("; ")),
                "coordination"));
    }

    @Override
    public void close() {
        watcher.close();
    }
}
