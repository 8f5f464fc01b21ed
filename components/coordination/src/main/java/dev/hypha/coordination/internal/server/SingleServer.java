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

    /// A program under `hypha run` may open several clients, whose calls share the workers, and so the locks.
    private static final class OfProgram {
        static final GroupReplica REPLICA = emptyReplica();
    }

    public static SingleServer ofNode(Exchange exchange) {
        return new SingleServer(exchange, emptyReplica());
    }

    /// Serves the state that all such servers of this JVM share.
    public static SingleServer ofProgram(Exchange exchange) {
        return new SingleServer(exchange, OfProgram.REPLICA);
    }

    /// Tokens begin at the time in microseconds, so that they also grow across a restart.
    private static GroupReplica emptyReplica() {
        return new GroupReplica(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    private SingleServer(Exchange exchange, GroupReplica replica) {
        member = exchange.self().name();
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
