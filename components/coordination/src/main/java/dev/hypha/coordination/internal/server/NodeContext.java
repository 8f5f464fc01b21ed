package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.internal.Services;
import dev.hypha.transport.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// The [EngineContext] of a node.
record NodeContext(String member, Optional<Path> engineFolder, CoordinationSettings configured, Exchange exchange)
        implements EngineContext {

    /// Starts the engine of the configured algorithm.
    ConsensusEngine startEngine() {
        return Services.load(ConsensusEngine.Provider.class).stream()
                .filter(each -> each.algorithm().equals(configured.algorithm()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "HYP-CONF-004 coordination.algorithm is '" + configured.algorithm()
                                        + "', but no such engine is on the class path; use none, single, or raft, etcd or redis with dev.hypha:coordination-ratis, -etcd or -redis"))
                .start(this);
    }

    @Override
    public Path folder() {
        return engineFolder.orElseThrow(() -> new IllegalStateException("HYP-CONF-004 the engine of the algorithm "
                + configured.algorithm() + " uses a folder although it declares none; set coordination.folder"));
    }

    @Override
    public Map<String, String> settings() {
        return configured.ofEngine();
    }

    @Override
    public Endpoint.Tcp listen() {
        return configured.listen();
    }

    @Override
    public Endpoint.Tcp advertise() {
        return configured.advertise();
    }

    @Override
    public SecurityProvider security() {
        return configured.node().security();
    }

    @Override
    public Duration electionTimeout() {
        return configured.duration("election-timeout");
    }

    @Override
    public int batchSize() {
        return configured.number("batch-size");
    }

    @Override
    public long snapshotBytes() {
        return configured.number("snapshot-bytes");
    }

    @Override
    public CompletableFuture<OptionalLong> termOf(String other, String group) {
        Request request = new Request.ToGroup(Integer.parseInt(group), Request.Order.askingForTerm(other));
        return exchange.ask(EngineContext.nodeOf(other), request, Duration.ofSeconds(1))
                .thenApply(
                        reply -> reply instanceof Reply.Term(long term) ? OptionalLong.of(term) : OptionalLong.empty());
    }
}
