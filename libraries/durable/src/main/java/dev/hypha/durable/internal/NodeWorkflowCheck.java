package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.WorkflowCheck;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Export;
import dev.hypha.durable.internal.data.ExportFiles;
import dev.hypha.durable.internal.store.Compensations;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.ScratchStore;
import dev.hypha.durable.internal.worker.DryRun;
import dev.hypha.durable.internal.worker.DryRun.Finding;
import dev.hypha.durable.internal.worker.WorkerContext;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.UnitNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The [WorkflowCheck] of a node. The node has no worker, so nothing runs there but what this class starts.
public final class NodeWorkflowCheck implements WorkflowCheck {
    private static final String MISSING = "HYP-DUR-044 ";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ScratchStore scratch;
    private final WorkerContext context;

    private NodeWorkflowCheck(ScratchStore scratch, WorkerContext context) {
        this.scratch = scratch;
        this.context = context;
    }

    public static WorkflowCheck start(DistributedRuntime runtime, UnaryOperator<DurableOptions> strictness) {
        NodeBridge node = NodeBridge.of(runtime);
        if (!runtime.self().runsCalls() || runtime.nodes().size() > 1) {
            throw ConfiguredStore.wrong("node " + runtime.self().id() + " is part of a cluster, and a check of"
                    + " workflows must reach nobody; give it a LocalRuntime with one node");
        }
        ScratchStore scratch = ScratchStore.create();
        try {
            DurableOptions options = DurableOptions.sqlite(scratch.file()).concurrency(0);
            Map<String, String> settings = strictness.apply(options).settings();
            DurableService service = DurableService.start(runtime, options);
            return new NodeWorkflowCheck(
                    scratch,
                    new WorkerContext(
                            service.nodeId(),
                            node.calls(),
                            node.units(),
                            service::ownStore,
                            service,
                            1,
                            Long.MAX_VALUE,
                            PATIENCE,
                            PATIENCE,
                            DurableLibrary.workflowRules(settings),
                            Optional.of(false)));
        } catch (RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    @Override
    public List<Result> replay(String export) throws InterruptedException {
        return replay(export, "the text");
    }

    @Override
    public void replayAll(Path exports, Consumer<Result> results) throws InterruptedException {
        ExportFiles.read(exports, (json, source) -> replay(json, source).forEach(results));
    }

    private List<Result> replay(String json, String source) throws InterruptedException {
        Export export = Export.read(json, source);
        scratch.load(export, source);
        List<Result> results = new ArrayList<>();
        for (Export.Call call : export.askedAndUnfinishedBelow()) {
            boolean isWorkflow = isWorkflow(call);
            Finding finding = checkWithCompensations(call, isWorkflow);
            if (results.isEmpty() || isWorkflow || finding.verdict() != Verdict.FITS) {
                results.add(new Result(
                        call.id(),
                        export.id(),
                        call.function(),
                        finding.verdict(),
                        finding.message(),
                        finding.warnings()));
            }
        }
        return results;
    }

    /// Whether a call has shown that it is written to be replayed. An ordinary step may have made requests too.
    private boolean isWorkflow(Export.Call call) {
        return context.store().get().history().of(call.seq()).stream()
                .map(History.Entry::operation)
                .anyMatch(each -> each.isWait()
                        || each.isMarker()
                        || each.isCompensation()
                        || each.equals(History.Operation.step(each.name())));
    }

    /// The replay comes first, because it gives each compensation that the code still has the call of that code.
    private Finding checkWithCompensations(Export.Call call, boolean isWorkflow) throws InterruptedException {
        Compensations stored = context.store().get().compensations();
        Map<String, EncodedCall> compensations = new TreeMap<>(stored.carried(call.seq()));
        Finding finding = check(call, isWorkflow);
        if (finding.verdict().stopsCall() || call.hasSucceeded()) {
            return finding;
        }
        compensations.putAll(stored.open(call.seq()));
        return compensations.entrySet().stream()
                .flatMap(each -> obstacleTo(each.getValue())
                        .map(why -> MISSING + "its compensation '" + each.getKey() + "' could not run: " + why)
                        .stream())
                .findFirst()
                .map(message -> new Finding(Verdict.MISSING, message, finding.warnings()))
                .orElse(finding);
    }

    private Optional<String> obstacleTo(EncodedCall compensation) {
        CallKind kind = compensation.kind();
        if (UnitNames.isPinned(kind.unit())) {
            return Optional.empty();
        }
        Optional<FunctionDescriptor<?, ?>> function = context.host().function(kind.functionId());
        return function.isEmpty()
                ? Optional.of(lackOf(kind))
                : Optional.of(readArguments(compensation, function.get()))
                        .filter(it -> it.verdict().stopsCall())
                        .map(Finding::message);
    }

    private Finding check(Export.Call call, boolean isWorkflow) throws InterruptedException {
        if (UnitNames.isPinned(call.unit())) {
            return new Finding(Verdict.FITS, "it is pinned to " + call.unit() + ", and keeps that code");
        }
        Optional<FunctionDescriptor<?, ?>> function = context.host().function(call.functionId());
        CallKind kind = new CallKind(call.functionId(), call.function(), 0, "", "");
        if (function.isEmpty()) {
            return new Finding(Verdict.MISSING, MISSING + lackOf(kind));
        } else if (!isWorkflow) {
            return readArguments(new EncodedCall(kind, call.options(), call.arguments()), function.get());
        } else if (context.host().runnable().stream().noneMatch(each -> each.id() == call.functionId())) {
            return new Finding(
                    Verdict.MISSING,
                    MISSING + call.function() + " is an instance method, and the check has no object for it; bind one,"
                            + " or give the command --setups. For a Spring bean, check an export in a @SpringBootTest"
                            + " with @AutoConfigureWorkflowCheck, as docs/checking-workflows.md shows");
        }
        return new DryRun(context, scratch.claim(call, function.get()), function.get(), call.hasSucceeded())
                .replay(PATIENCE);
    }

    private String lackOf(CallKind call) {
        String others = context.host().runnable().stream()
                .filter(each -> each.name().equals(call.function()))
                .map(Object::toString)
                .collect(Collectors.joining(" and "));
        return others.isEmpty()
                ? "the code has no function " + call.function()
                        + "; add its jar to the check's class path (--class-path), or if you have removed it,"
                        + " keep it until its calls have ended"
                : "the code has " + others + ", but the call needs another signature or version ("
                        + HexFormat.of().toHexDigits(call.functionId())
                        + "); keep the former function beside it until its calls have ended";
    }

    private Finding readArguments(EncodedCall call, FunctionDescriptor<?, ?> function) {
        try {
            var _ = call.read(function, context.host().valuesOf(function));
            return new Finding(Verdict.FITS, "it has no history to replay");
        } catch (DurableException e) {
            return new Finding(
                    e.code().equals(Errors.UNREADABLE) ? Verdict.BLOCKED : Verdict.THROWS,
                    String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        ((DurableService) context.cluster()).stop();
        scratch.close();
    }
}
