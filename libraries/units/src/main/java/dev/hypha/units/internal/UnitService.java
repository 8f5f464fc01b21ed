package dev.hypha.units.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.UnitException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The units of one node. It does nothing until the node trusts a key. Thread safe.
public final class UnitService implements NodeService, Consumer<String> {
    private static final Logger LOG = NodeLog.of(UnitService.class);

    private final NodeBridge node;
    private final Set<String> trusted = ConcurrentHashMap.newKeySet();
    private final LongAdder refused = new LongAdder();
    private volatile @Nullable UnitWorker worker;

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return UnitsLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            UnitService service = new UnitService(NodeBridge.of(node.runtime()));
            service.accept(service.node.settings().getOrDefault(UnitsLibrary.TRUSTED_KEYS.text(), ""));
            return service;
        }
    }

    @FunctionalInterface
    interface Request {
        Reply to(UnitWorker worker) throws InterruptedException;
    }

    private UnitService(NodeBridge node) {
        this.node = node;
        node.metrics().provide(UnitsLibrary.REFUSED.name(), refused::sum);
    }

    /// Returns the service of a runtime's node, and starts it if necessary.
    public static UnitService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(UnitsLibrary.SECTION, UnitService.class);
    }

    /// Trusts public keys. A test cluster calls this without knowing this class.
    ///
    /// @param keys separated by commas
    @Override
    public synchronized void accept(String keys) {
        if (!keys.matches("(" + UnitsLibrary.PUBLIC_KEY + ",?)*")) {
            throw new IllegalArgumentException("HYP-UNIT-009 the text is no public key; use DeployKey.publicKey()");
        }
        Stream.of(keys.split(",")).filter(each -> !each.isEmpty()).forEach(trusted::add);
        if (worker == null && !trusted.isEmpty() && node.runtime().self().runsCalls()) {
            worker = UnitWorker.start(node, trusted);
        }
    }

    /// Answers a request, and logs a refusal.
    Reply answer(Request request) throws InterruptedException {
        Reply reply = answerQuietly(request);
        if (reply.isRefusal()) {
            refused.increment();
            TaskContext task = TaskContext.current();
            LOG.warn(
                    "node {} refuses a change to units by {} {}: {}",
                    task.node(),
                    task.caller(),
                    task.callerIdentities(),
                    reply.refusal());
        }
        return reply;
    }

    Reply answerQuietly(Request request) throws InterruptedException {
        @Nullable UnitWorker enabled = worker;
        try {
            return enabled == null ? Reply.refusing(Requests.OFF) : request.to(enabled);
        } catch (UnitException e) {
            return Reply.refusing(String.valueOf(e.getMessage()));
        }
    }

    Leases.Output takeOutput(NodeId owner, boolean isLast) {
        @Nullable UnitWorker enabled = worker;
        return enabled == null ? Leases.Output.NOT_LEASED : enabled.leases().takeOutput(owner, isLast);
    }

    WorkerStatus status() throws InterruptedException {
        @Nullable UnitWorker enabled = worker;
        return enabled == null
                ? new WorkerStatus(Requests.OFF, List.of(), List.of(), Map.of(), Map.of())
                : enabled.status();
    }

    @Override
    public void connectionsChanged(NodeId peer) {
        Optional.ofNullable(worker).ifPresent(each -> each.meet(peer));
    }

    @Override
    public void leave() {
        if (node.group().size() == 1) { // the nodes of a local runtime end together
            Optional.ofNullable(worker).ifPresent(UnitWorker::handOver);
        }
    }

    @Override
    public void stop() {
        Optional.ofNullable(worker).ifPresent(UnitWorker::stop);
    }
}
