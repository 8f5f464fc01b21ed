package dev.hypha.core.internal.bridge;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Placement;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.ValueCodec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Runs calls on one node for a library that stores them, and decides itself what follows a failure. Thread safe.
public interface CallHost {
    /// The codec of the code that runs on this thread: that of its unit, or of the class path.
    ValueCodec values();

    /// The codec of a function's arguments and results.
    ValueCodec valuesOf(FunctionDescriptor<?, ?> function);

    /// Runs an action when the unit of the code on this thread is unloaded; never for the class path.
    void whenUnloaded(Runnable action);

    /// Finds a function in the catalogues of the code that runs on this thread.
    Optional<FunctionDescriptor<?, ?>> function(long id);

    /// The name of the unit whose code has made a function's calls, without a version.
    Optional<String> unitOf(FunctionDescriptor<?, ?> function);

    /// Follows the code of a function, and what that reads. The first answer reads its class files.
    Supplier<CodeHashes> watchCode(FunctionDescriptor<?, ?> function);

    /// The functions that the node can run: those that are static, or have an object bound.
    List<FunctionDescriptor<?, ?>> runnable();

    /// How many calls of a function and placement would start at once. None while the node leaves, or is fenced
    /// or cordoned against them.
    int room(FunctionDescriptor<?, ?> function, Placement placement);

    /// Whether the node holds the calls of other nodes, until its program accepts them.
    boolean holdsCalls();

    /// The object that the node's program has bound for a class.
    <T> Optional<T> bound(Class<T> type);

    /// What a call would take from this thread if it were spawned.
    CallerContext contextFor(Call<?> call);

    /// The context propagators of the node.
    Propagators propagators();

    /// Whether the node's labels and taints allow a placement, whatever its load.
    boolean admits(Placement placement);

    /// Starts one attempt of a call on this node. Without room it ends as `NotStarted`: at once, or within
    /// moments if it gets no processor.
    StoredRun.Control start(Call<?> call, StoredRun run);

    /// The name of the function that this thread executes.
    Optional<String> currentFunction();

    /// The run whose function this thread executes.
    Optional<StoredRun> currentRun();

    /// The call that this thread executes, whose function is a [dev.hypha.spi.ProcessFunction].
    RelayedCall relay();

    /// Lets calls of a [dev.hypha.spi.ProcessFunction] wait in the queue until they get a child.
    ///
    /// @return what the supply runs, without holding a lock, when a child has become ready or has ended
    Runnable supplyChildren(ChildSupply supply);

    /// Whether the rules of `docs/semantics.md` give a call another attempt after its function threw.
    ///
    /// @param made the number of attempts so far
    boolean isRetried(Call<?> call, Failure.Threw failure, int made);

    /// Lends out the slot of the function that this thread executes, if there is one.
    ///
    /// @return takes the slot back
    Runnable lendSlot();

    /// Runs an action when the call ends that this thread executes.
    ///
    /// @return false if there is no such call, or it has this action already
    boolean whenCallEnds(Runnable action);

    /// Sets the one check of the call that this thread executes.
    ///
    /// @return false if there is no such call, or its function has returned
    boolean checkOutcome(OutcomeCheck check);

    /// The span in which this thread works, if the node records traces.
    Optional<TraceContext> currentTrace();

    /// Asks the node's policy without counting a denial.
    boolean allows(Permission permission, Identity caller, String function);

    /// Runs an action once, when the node begins to close or drain; at once if it has begun. It must not block.
    void whenRetired(Runnable action);

    /// Whether the node cancels its calls, at the end of a drain or at a kill.
    ///
    /// @return true from then on
    boolean isCutOff();
}
