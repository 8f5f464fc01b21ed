package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Keeps the only group in this node's memory.
public final class SingleServer implements Server {
    private final String member;
    private final HostedGroup only;

    public SingleServer(Exchange exchange) {
        member = exchange.self().name();
        // Tokens begin at the time in microseconds, so that they also grow across a restart.
        GroupReplica replica = new GroupReplica(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
        only = new HostedGroup(0, new SingleNodeEngine().open("0", Set.of(member), replica), replica, exchange);
    }

    @Override
    public CompletableFuture<Reply> handle(int group, Request.Action action) {
        return only.handle(action);
    }

    @Override
    public Reply.Report report() {
        BootstrapConfig bootstrap = new BootstrapConfig(0, List.of(member), List.of(List.of(member)));
        return new Reply.Report(
                "single",
                "",
                new Reply.Candidacy(member, Optional.of(bootstrap), Optional.empty()),
                "",
                Map.of(0, only.report()));
    }

    @Override
    public Map<Integer, HostedGroup> groups() {
        return Map.of(0, only);
    }

    @Override
    public void close() {
        only.replica().expireQueries(_ -> true);
    }
}
