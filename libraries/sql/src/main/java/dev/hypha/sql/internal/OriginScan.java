package dev.hypha.sql.internal;

import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Requester;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A scan in the process in which the query began.
final class OriginScan extends NodeScan implements ClusterScan {
    private final QueryCalls calls;
    private final String table;
    private final Optional<Collection<NodeId>> only;

    /// @param only the workers whose rows are wanted, if not all
    OriginScan(QueryCalls calls, ScanRequest request, Optional<Collection<NodeId>> only) {
        super(calls.runtime(), request, calls.deadline().begunNanos());
        this.calls = calls;
        this.table = request.table();
        this.only = only;
    }

    @Override
    public Operator operator() {
        return only.map(calls.operator()::asking).orElseGet(calls::operator);
    }

    @Override
    public Collection<NodeId> workers() throws InterruptedException {
        if (only.isPresent()) {
            return only.get();
        }
        calls.workers().stream().filter(calls::isDead).forEach(node -> missing(node, QueryCalls.DEAD));
        return calls.livingWorkers();
    }

    @Override
    public Duration patience() {
        return calls.patience();
    }

    @Override
    public void requireTime() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Duration unusedTime = calls.deadline().remaining();
    }

    @Override
    public List<Requester> users() {
        return calls.users();
    }

    @Override
    public void require(Permission permission, String function) {
        denial(permission, function).ifPresent(why -> {
            throw QueryCalls.denied(table, why);
        });
    }

    @Override
    public <A> Map<NodeId, A> answered(Answers<A> answers) {
        if (only.isEmpty()) {
            QueryCalls.requireSome(table, answers);
        }
        answers.unanswered().forEach((node, why) -> missing(node, why.message()));
        return answers.answered();
    }
}
