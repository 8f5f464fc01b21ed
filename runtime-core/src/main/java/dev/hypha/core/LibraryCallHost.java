package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.core.internal.bridge.OutcomeCheck;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.remember.CodeWatch;
import dev.hypha.core.internal.remember.Surroundings;
import dev.hypha.core.internal.scheduling.Needs;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.placement.Placer;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.ValueCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The [CallHost] of one node.
final class LibraryCallHost implements CallHost {
    private final NodeBase node;
    private final Executions executions;
    private final Dispatcher dispatcher;
    private final LibraryUnitHost unitHost;
    private final Map<Class<?>, Object> bindings;

    LibraryCallHost(
            NodeBase node,
            Executions executions,
            Dispatcher dispatcher,
            LibraryUnitHost unitHost,
            Map<Class<?>, Object> bindings) {
        this.node = node;
        this.executions = executions;
        this.dispatcher = dispatcher;
        this.unitHost = unitHost;
        this.bindings = bindings;
    }

    @Override
    public ValueCodec values() {
        return unitHost.ofThisThread().values();
    }

    @Override
    public ValueCodec valuesOf(FunctionDescriptor<?, ?> function) {
        return node.units().of(function).values();
    }

    @Override
    public void whenUnloaded(Runnable action) {
        unitHost.ofThisThread().whenUninstalled(action);
    }

    @Override
    public Optional<String> unitOf(FunctionDescriptor<?, ?> function) {
        return Optional.of(node.units().of(function).name()).filter(name -> !name.isEmpty());
    }

    @Override
    public Optional<FunctionDescriptor<?, ?>> function(long id) {
        return Optional.ofNullable(unitHost.ofThisThread().functions().get(id)).map(BoundFunctions.Entry::descriptor);
    }

    @Override
    public Supplier<CodeHashes> watchCode(FunctionDescriptor<?, ?> function) {
        Surroundings here =
                new Surroundings(node.units().of(function).catalogues(), Map.of(), List.of(), bindings, false);
        return new CodeWatch(function, here)::hashes;
    }

    @Override
    public List<FunctionDescriptor<?, ?>> runnable() {
        return node.functions().all().stream()
                .filter(each -> !each.isUnbound())
                .<FunctionDescriptor<?, ?>>map(BoundFunctions.Entry::descriptor)
                .toList();
    }

    @Override
    public int room(FunctionDescriptor<?, ?> function, Placement placement) {
        NodeQueue queue = executions.queue();
        Map<String, Long> resources = placement.rules().resources();
        if (node.status().isRetired()
                || node.refusalToStart(function, true) != null
                || !admits(placement)
                || !queue.hasRoom(resources)) {
            return 0;
        }

        BoundFunctions.@Nullable Entry entry =
                node.units().of(function).functions().get(function.id());
        return entry == null
                ? queue.slots().free()
                : queue.read(it -> it.roomToPull(entry.profile(), Needs.of(resources), System.nanoTime()));
    }

    @Override
    public boolean holdsCalls() {
        return executions.queue().holdsOthers();
    }

    @Override
    public <T> Optional<T> bound(Class<T> type) {
        return Optional.ofNullable(type.cast(bindings.get(type)));
    }

    @Override
    public CallerContext contextFor(Call<?> call) {
        @Nullable Execution running = Execution.currentOrNull();
        return node.contextFor(call, running == null ? CallerContext.NONE : running.callerContext());
    }

    @Override
    public Propagators propagators() {
        return node.propagators();
    }

    @Override
    public boolean admits(Placement placement) {
        boolean mayNameIncarnation = placement.rules().node().isPresent();
        return Placer.admits(
                mayNameIncarnation ? NodeAmounts.withIncarnation(node.self(), node.hello()) : node.self(),
                placement.rules());
    }

    @Override
    public StoredRun.Control start(Call<?> call, StoredRun run) {
        HostedCall<?> hosted =
                new HostedCall<>(call, dispatcher, dispatcher.open().nextNumber(), run);
        dispatcher.start(hosted, TimeLimit.NONE);
        return hosted;
    }

    @Override
    public Optional<StoredRun> currentRun() {
        return Optional.ofNullable(Execution.currentOrNull()).map(Execution::storedRun);
    }

    @Override
    public RelayedCall relay() {
        return new Relay(Objects.requireNonNull(Execution.currentOrNull(), "a call runs on this thread"));
    }

    @Override
    public Runnable supplyChildren(ChildSupply supply) {
        executions.queue().children.supplyBy(supply);
        return executions.queue()::advance;
    }

    @Override
    public boolean isRetried(Call<?> call, Failure.Threw failure, int made) {
        boolean repeatable = call.function().traits().idempotent();
        return RetryDecision.of(failure, new RetryDecision.Attempt(call.retries(), repeatable, made, 0))
                != RetryDecision.OUTCOME;
    }

    @Override
    public Runnable lendSlot() {
        @Nullable Execution running = Execution.currentOrNull();
        if (running == null) {
            return () -> {};
        }
        running.blocked();
        return running::unblocked;
    }

    @Override
    public boolean whenCallEnds(Runnable action) {
        @Nullable Execution running = Execution.currentOrNull();
        return running != null && running.family().atEnd(action);
    }

    @Override
    public boolean checkOutcome(OutcomeCheck check) {
        @Nullable Execution running = Execution.currentOrNull();
        return running != null && running.family().checkOutcome(check);
    }

    @Override
    public Optional<TraceContext> currentTrace() {
        @Nullable Listeners listeners = node.events().listeners();
        return listeners == null ? Optional.empty() : listeners.currentTrace();
    }

    @Override
    public boolean allows(Permission permission, Identity caller, String function) {
        return node.guard().allows(permission, caller, function);
    }

    @Override
    public void whenRetired(Runnable action) {
        node.status().whenRetired(action);
    }

    @Override
    public boolean isCutOff() {
        return node.status().isCutOff();
    }

    @Override
    public Optional<String> currentFunction() {
        return Optional.ofNullable(Execution.currentOrNull())
                .map(call -> call.function().name());
    }
}
