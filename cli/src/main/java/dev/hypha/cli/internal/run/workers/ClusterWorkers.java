package dev.hypha.cli.internal.run.workers;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.program.WorkerJars;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.JvmDefaults;
import dev.hypha.transport.TransportException;
import dev.hypha.units.UnitsCatalogue;
import dev.hypha.units.internal.TemporaryUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The workers of a cluster that runs already. They get the program as a [TemporaryUnit], from a client of its own,
/// because the program may close its clients and open others.
public final class ClusterWorkers implements Workers, TemporaryUnit.Listener {
    private final ClusterConfig config;
    private final KeyPair deployKey;
    private final RunCache cache;
    private final Messages messages;
    private final String ownDefaults = JvmDefaults.text();
    private final Set<String> reportedDefaults = ConcurrentHashMap.newKeySet();
    private final Map<String, WorkerOutput> outputs = new ConcurrentSkipListMap<>();
    private volatile Optional<ClusterRuntime> owner = Optional.empty();
    private volatile Optional<TemporaryUnit> unit = Optional.empty();

    public ClusterWorkers(ClusterConfig config, KeyPair deployKey, RunCache cache, Messages messages) {
        this.cache = cache;
        this.config = config;
        this.deployKey = deployKey;
        this.messages = messages;
    }

    @Override
    public void start(RunDescription run, List<RuntimeListener> listeners) throws IOException, InterruptedException {
        Set<String> properties = run.forOtherMachines().options().properties().keySet();
        if (!properties.isEmpty()) {
            messages.say("HYP-LAUNCH-006 the nodes of a cluster do not get these properties: "
                    + String.join(", ", properties) + "; if functions need them, pass their values as arguments");
        }
        List<Path> jars = new ArrayList<>(run.program().jars());
        jars.addAll(WorkerJars.forUnit(run.program(), cache));
        try {
            owner = Optional.of(onlyConnecting()
                    .reconnectGrace(grace())
                    .functions(new UnitsCatalogue())
                    .start());
        } catch (IllegalArgumentException | IllegalStateException | TransportException e) {
            throw LaunchException.ofAllWorkers("the cluster cannot be used: " + e.getMessage());
        }
        unit = owner.map(client -> new TemporaryUnit(client, jars, deployKey, this));
        if (!unit.orElseThrow().start()) {
            throw LaunchException.ofAllWorkers(
                    "no worker has taken the code, so the program does not run; the lines above say why");
        }
        messages.say("running on " + String.join(", ", outputs.keySet()) + " as the unit "
                + unit.orElseThrow().version());
    }

    @Override
    public ClusterRuntime connect(Program program, List<RuntimeListener> listeners) {
        boolean isOfWorker = config.network().listen().isPresent();
        ClusterRuntimeBuilder builder = isOfWorker
                ? onlyConnecting()
                : ClusterRuntime.builder().config(config).replica();
        listeners.forEach(builder::listener);
        ClusterRuntime client = builder.reconnectGrace(grace()).start();
        NodeBridge.of(client)
                .units()
                .route(program.classes(), unit.orElseThrow().version());
        return client;
    }

    @Override
    public Optional<ClusterRuntime> clientWithWorkers() {
        return owner;
    }

    private Duration grace() {
        return Optional.ofNullable(config.observation().settings().get(GRACE_KEY))
                .map(Durations::parse)
                .orElse(DEFAULT_GRACE);
    }

    /// A client without the ports and stores of the configuration, which can be opened only once. If that is the
    /// configuration of a worker, the worker is a peer.
    private ClusterRuntimeBuilder onlyConnecting() {
        ClusterConfig.Network network = config.network();
        ClusterRuntimeBuilder builder = ClusterRuntime.builder()
                .replica()
                .peers(network.peers())
                .peers(network.advertise().or(network::listen).stream().toList())
                .connectTimeout(network.connectTimeout());
        network.discovery().forEach(way -> builder.discovery(way::create));
        config.tls()
                .ifPresentOrElse(
                        tls -> builder.security(tls.open()),
                        () -> builder.cluster(config.identity().cluster()));
        return network.insecure() ? builder.insecure() : builder;
    }

    @Override
    public void loaded(NodeId worker, String defaults) {
        if (!defaults.isEmpty() && !defaults.equals(ownDefaults) && reportedDefaults.add(defaults)) {
            messages.say(
                    worker.name(),
                    "HYP-LAUNCH-006 its zone and locale are " + defaults + ", but the program's are " + ownDefaults
                            + "; name both in functions that read or write dates and numbers");
        }
        outputs.putIfAbsent(worker.name(), new WorkerOutput(worker.name(), messages));
    }

    @Override
    public void refused(NodeId worker, String why) {
        messages.say(worker.name(), why);
    }

    @Override
    public void printed(NodeId worker, OutputBuffer.Printed output) {
        Objects.requireNonNull(outputs.get(worker.name())).show(output);
    }

    @Override
    public void end(boolean hasReturned) {
        unit.ifPresent(TemporaryUnit::close);
        owner.ifPresent(client -> client.drain(Duration.ZERO));
        outputs.values().forEach(WorkerOutput::end);
    }

    /// Without a farewell, nodes would wait for the whole grace. They end the unit some seconds after it.
    @Override
    public void abandon() {
        owner.ifPresent(client -> client.drain(Duration.ZERO));
    }

    /// Their results must not pass for those of workers that have the description.
    @Override
    public Map<String, String> conditions(RunDescription run) {
        Map<String, String> conditions = new HashMap<>();
        run.conditions().keySet().forEach(name -> conditions.put(name, "not sent"));
        reportedDefaults.forEach(each -> conditions.put("nodes with " + each, ""));
        return conditions;
    }
}
