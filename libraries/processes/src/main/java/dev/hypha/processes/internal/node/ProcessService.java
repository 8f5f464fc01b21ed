package dev.hypha.processes.internal.node;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.children.ChildFolders;
import dev.hypha.core.internal.children.ChildPool;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The child JVMs of one node's functions. It has no thread and no folder before the first of them. Thread safe.
public final class ProcessService implements NodeService {
    final ProcessSettings settings;
    final ChildPool<FunctionProcess> pool;
    final ChildFolders folders;
    final EndedChildren ended = new EndedChildren();

    private final CallHost calls;

    /// Each version of a unit has its own keys.
    private final Map<ProcessClass, ClassRunner> classes = new ConcurrentHashMap<>();

    /// Starts the service of each node, and leads calls to it.
    public static final class Provider implements NodeService.Provider, ProcessFunction.Runner {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return ProcessesLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new ProcessService(NodeBridge.of(node.runtime()));
        }

        @Override
        public <A> @Nullable Object run(ProcessFunction<A, ?> function, A arguments) throws Throwable {
            ProcessService service = current();
            RelayedCall call = service.calls.relay();
            return service.runnerOf(function.owner(), call::code, service.calls::whenUnloaded)
                    .run(call, function, arguments);
        }
    }

    private ProcessService(NodeBridge node) {
        calls = node.calls();
        settings = ProcessSettings.of(node);
        pool = new ChildPool<>(settings.budgetBytes(), settings.idleTimeout(), settings.closeTimeout());
        folders = new ChildFolders(settings.folder(), "hypha-processes-");
        node.metrics().provideEach(ProcessesLibrary.RUNNING.name(), () -> sumByClass(_ -> 1));
        node.metrics()
                .provideEach(
                        ProcessesLibrary.MEMORY.name(), () -> sumByClass(ProcessReport.ChildStatus::residentBytes));
        node.metrics().provideEach(ProcessesLibrary.ENDED.name(), ended::counts);
        if (settings.enabled()) {
            pool.whenChanged(calls.supplyChildren(new ProcessSupply(this)));
        }
    }

    private static ProcessService current() {
        return of(TaskContext.current().runtime());
    }

    /// That of a node which runs calls.
    public static ProcessService of(DistributedRuntime node) {
        return NodeBridge.of(node).service(ProcessesLibrary.SECTION, ProcessService.class);
    }

    /// Asks the idle children to close their objects and exit, and does not wait for that.
    public void closeIdleChildren() {
        pool.closeIdle();
    }

    /// The classes of the children that were asked to exit, and still run.
    public List<String> closingClasses() {
        return pool.closing().stream()
                .map(each -> each.kind.family.owner.name())
                .distinct()
                .toList();
    }

    ClassChildren childrenOf(ChildSupply.Order order) {
        return (ClassChildren) runnerOf(order.owner(), order.code(), order::whenUnloaded);
    }

    private ClassRunner runnerOf(ProcessClass owner, Supplier<RelayedCall.Code> code, Consumer<Runnable> whenUnloaded) {
        return classes.computeIfAbsent(owner, _ -> {
            ClassRunner runner = settings.enabled()
                    ? new ClassChildren(this, owner, code)
                    : new InNode(code.get().settings());
            whenUnloaded.accept(() -> {
                classes.remove(owner);
                runner.close();
            });
            return runner;
        });
    }

    /// What operators see of the children of the node that runs this.
    @DistributedFunction(name = ProcessesLibrary.REPORT, idempotent = true)
    static ProcessReport report() {
        ProcessService service = current();
        return new ProcessReport(
                service.settings.budgetBytes(), service.children(), service.ended.counts(), service.ended.latest());
    }

    private List<ProcessReport.ChildStatus> children() {
        return pool.children().stream()
                .map(FunctionProcess::describe)
                .sorted(Comparator.comparingLong(ProcessReport.ChildStatus::pid))
                .toList();
    }

    private Map<String, Long> sumByClass(ToLongFunction<ProcessReport.ChildStatus> number) {
        return children().stream()
                .collect(Collectors.groupingBy(ProcessReport.ChildStatus::className, Collectors.summingLong(number)));
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {
        pool.close();
        classes.values().forEach(ClassRunner::close);
        folders.close();
    }
}
