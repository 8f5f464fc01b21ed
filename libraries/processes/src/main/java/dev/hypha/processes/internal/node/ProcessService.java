package dev.hypha.processes.internal.node;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.CallHost;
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
            return service.classes
                    .computeIfAbsent(function.owner(), owner -> service.open(owner, call))
                    .run(call, function, arguments);
        }
    }

    private ProcessService(NodeBridge node) {
        calls = node.calls();
        settings = ProcessSettings.of(node);
        pool = new ChildPool<>(settings.budgetBytes(), settings.idleTimeout());
        folders = new ChildFolders(settings.folder(), "hypha-processes-");
        node.metrics().provideEach(ProcessesLibrary.RUNNING.name(), () -> sumByClass(_ -> 1));
        node.metrics()
                .provideEach(
                        ProcessesLibrary.MEMORY.name(), () -> sumByClass(ProcessReport.ChildStatus::residentBytes));
        node.metrics().provideEach(ProcessesLibrary.ENDED.name(), ended::counts);
    }

    private static ProcessService current() {
        return NodeBridge.of(TaskContext.current().runtime()).service(ProcessesLibrary.SECTION, ProcessService.class);
    }

    private ClassRunner open(ProcessClass owner, RelayedCall first) {
        ClassRunner runner = settings.enabled()
                ? new ClassChildren(this, owner, first)
                : new InNode(first.code().settings());
        calls.whenUnloaded(() -> {
            classes.remove(owner);
            runner.close();
        });
        return runner;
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
