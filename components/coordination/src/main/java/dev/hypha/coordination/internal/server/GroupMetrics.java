package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.spi.ServiceMetrics;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The metrics of a member's replicas.
final class GroupMetrics {
    private GroupMetrics() {}

    /// Records the time of a proposal, if it was decided.
    static void recordCommit(ServiceMetrics metrics, @Nullable Reply reply, long begun) {
        if (reply instanceof Reply.Decided) {
            metrics.record("hypha.coordination.commit.duration", (System.nanoTime() - begun) / 1e9);
        }
    }

    /// Provides the other metrics.
    ///
    /// @param groups a view of the open groups
    static void register(
            ServiceMetrics metrics, Map<Integer, HostedGroup> groups, LongSupplier withdrawals, MemberReports reports) {
        BiConsumer<String, ToLongBiFunction<Integer, GroupState>> perGroup = (name, value) -> metrics.provideEach(
                "hypha.coordination." + name,
                () -> groups.entrySet().stream()
                        .collect(Collectors.toMap(
                                each -> each.getKey().toString(),
                                each -> value.applyAsLong(
                                        each.getKey(), each.getValue().report().state()))));
        perGroup.accept("elections", (_, state) -> state.leadership().elections());
        perGroup.accept(
                "leader.known", (_, state) -> state.leadership().leader().isPresent() ? 1 : 0);
        perGroup.accept("log.size", (_, state) -> state.log().bytes());
        perGroup.accept(
                "lag",
                (group, state) ->
                        Math.max(0, committed(reports, group) - state.log().applied()));
        metrics.provide(
                "hypha.coordination.space.largest",
                () -> groups.values().stream()
                        .flatMap(hosted -> hosted.replica().sizes().stream())
                        .mapToLong(Result.Size::bytes)
                        .max()
                        .orElse(0));
        metrics.provide("hypha.coordination.withdrawals", withdrawals);
        metrics.provide(
                "hypha.coordination.checks.failing",
                () -> groups.values().stream()
                        .filter(hosted -> hosted.group().leading().isPresent()
                                && hosted.comparison().hasFailed())
                        .count());
    }

    private static long committed(MemberReports reports, int group) {
        return reports.all().stream()
                .flatMap(report -> Stream.ofNullable(report.replicas().get(group)))
                .mapToLong(replica -> replica.state().log().committed())
                .max()
                .orElse(0);
    }
}
