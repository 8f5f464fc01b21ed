package dev.hypha.console.internal.cluster;

import dev.hypha.cluster.ConnectionSample;
import dev.hypha.cluster.ConnectionSample.ConnectionRow;
import dev.hypha.cluster.Operator;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import java.time.Duration;
import java.util.List;

/// Lists the connections of workers. Their number grows with the square of the cluster's size, so the workers are
/// asked only on request.
final class ConnectionRoute {
    private static final Duration MEASURING = Duration.ofSeconds(1);
    private static final QueryParameter<String> NODE =
            QueryParameter.text("node", "Only the connections of this worker.");
    private static final QueryParameter<Long> LIMIT =
            QueryParameter.number("limit", "The most connections to list.", 1, 10_000, 100);

    private final ClusterWatch watch;

    /// @param total their number without the limit
    record ConnectionList(List<ConnectionRow> connections, int total, List<Unanswered> unanswered) {}

    ConnectionRoute(ClusterWatch watch) {
        this.watch = watch;
    }

    Route route() {
        return Route.get(
                        "/connections", "Measures the workers' connections for a second; lists interrupted ones first.")
                .query(NODE, LIMIT)
                .answers(ConnectionList.class, this::list);
    }

    private ConnectionList list(ApiRequest request) throws InterruptedException {
        long limit = request.get(LIMIT);
        Inquiry inquiry = watch.inquiry(request.user(), request.get(NODE));
        ConnectionSample before = ConnectionSample.of(inquiry.ask(Operator::connections));
        if (!inquiry.unanswered().isEmpty()) { // the wait for a silent node may have made the other answers old
            before = ConnectionSample.of(inquiry.ask(Operator::connections));
        }
        Thread.sleep(MEASURING);
        List<ConnectionRow> rows =
                ConnectionSample.of(inquiry.ask(Operator::connections)).since(before);
        return new ConnectionList(rows.stream().limit(limit).toList(), rows.size(), inquiry.unanswered());
    }
}
