package dev.hypha;

import dev.hypha.spi.TaskBinding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;

/// What a running call can find out about itself.
///
/// Bound to the call's thread and to threads that it forks in a `StructuredTaskScope`. A call made through
/// [#runtime] is a child: it inherits the deadline and is cancelled with this one.
public interface TaskContext {
    /// The context of the call that runs on this thread.
    ///
    /// @return the context
    /// @throws IllegalStateException if no call runs on this thread
    static TaskContext current() {
        try {
            return TaskBinding.CURRENT.get();
        } catch (NoSuchElementException e) {
            throw new IllegalStateException(
                    "no distributed function runs on this thread; TaskContext.current() only works inside one", e);
        }
    }

    /// Whether a call runs on this thread.
    ///
    /// @return true if [#current] would return its context
    static boolean isBound() {
        return TaskBinding.CURRENT.isBound();
    }

    /// The task's id.
    ///
    /// @return the id, the same for all attempts
    TaskId id();

    /// The name that the caller gave the call ([Call#named]), such as `orders-17.csv`. It distinguishes the call
    /// from others of the same function.
    ///
    /// @return the name, one line of text; empty if the call has none, or if it was sent or forwarded by a node
    ///     that does not support names
    default Optional<String> name() {
        return Optional.empty();
    }

    /// The number of this attempt.
    ///
    /// @return from 1
    int attempt();

    /// The node that spawned the call.
    ///
    /// @return its name
    NodeId caller();

    /// The identities on whose behalf the call runs: first the one that began the chain of calls, then the nodes
    /// in between, last the one that sent the call here. Each is listed once, and each was allowed to make this
    /// call.
    ///
    /// This node has verified only the sender's identity; the earlier ones are claims of the nodes in between. So
    /// a function with access rules of its own must require that *all* of them are allowed to do something; it is
    /// not enough that one of them is. Without certificates the list contains placeholders such as `hypha:local`,
    /// which identify nobody.
    ///
    /// @return identities as URIs, such as `spiffe://shop/client/web`; empty if the program of this node began
    ///     the chain and the chain has not left the node
    List<String> callerIdentities();

    /// The node that runs the call.
    ///
    /// @return its name
    NodeId node();

    /// The time until the call's deadline, or until the time limit of this attempt if that comes first.
    ///
    /// @return zero or more, or empty if the call has neither
    Optional<Duration> remaining();

    /// Shows whether the call has been asked to stop.
    ///
    /// @return the token
    Cancellation cancellation();

    /// Lets other calls of the node run, and throws if this call has been asked to stop. For a loop that waits for
    /// another call: while calls pause and none ends, the node starts more of them than it has processors. A
    /// function that only computes needs no pause; it can use `cancellation().throwIfRequested()` to stop.
    ///
    /// ```java
    /// TaskContext task = TaskContext.current();
    /// while (!othersHaveArrived.get()) {
    ///     task.pause();
    /// }
    /// ```
    ///
    /// Call it as often as you like, on any thread that works for the call.
    /// Most calls only read the clock. A real pause takes about a tenth of a millisecond and happens once in some
    /// milliseconds. A function that catches the exception in order to clean up may continue to call this method;
    /// other calls still get their turn. The interrupt flag is preserved.
    ///
    /// @throws CancellationException if the call is asked to stop, see [#cancellation]
    default void pause() {
        Pause.ifDue();
        cancellation().throwIfRequested();
    }

    /// The runtime for calls made by this one. It is the same object for all calls of a node and another one
    /// after a restart, so a library may use it as the key for data that belongs to the node.
    ///
    /// @return the runtime of this node
    DistributedRuntime runtime();

    /// Reports the progress of the call to its caller. A report may be dropped if a later one follows.
    ///
    /// @param progress the progress
    void report(Progress progress);

    /// Saves the state of the task in its caller's runtime, so that a later attempt can continue from it after
    /// the node was lost, the function threw, or the node was drained. Only the latest checkpoint is kept, and
    /// only until the task ends.
    ///
    /// The state is encoded at once and may be changed afterwards. It is sent at once, or within 20 ms if another
    /// one has just been sent. So a loop may call this as often as it likes; only the latest state goes over the
    /// network. A checkpoint that a lost node had not sent yet is lost too, so effects after the last saved one
    /// may happen again.
    ///
    /// @param state the state of the task, of the type that the function declares
    ///     (`@DistributedFunction(checkpoint = ...)`)
    /// @throws IllegalStateException `HYP-CALL-011` if the function declares no checkpoint
    /// @throws IllegalArgumentException `HYP-CALL-011` if the state is of another type, `HYP-CALL-012` if
    ///     it takes more than 1 MB
    void checkpoint(Object state);

    /// The last checkpoint that the caller received from an earlier attempt of this task, or the checkpoint that
    /// the call resumes ([Call#resuming]).
    ///
    /// @param <T> the type that the function declares
    /// @param type that type
    /// @return empty if there is no such checkpoint
    /// @throws IllegalStateException `HYP-CALL-011` if the function declares no checkpoint
    /// @throws IllegalArgumentException `HYP-CALL-011` if it declares another type
    <T> Optional<T> restored(Class<T> type);

    /// The fencing token of a lock that this call has taken through `Coordination`. Pass it along with each write
    /// that the lock protects, so that the receiver can refuse the writes of an earlier holder.
    ///
    /// @param lock the name of the lock
    /// @return the token, even if the lock was lost meanwhile; empty if the call has not taken the lock, or has
    ///     released it
    default OptionalLong fencingToken(String lock) {
        return OptionalLong.empty();
    }

    /// Starts a program that ends with this call. It is killed with its descendants when the function returns, and
    /// when the call is asked to stop, which also ends a blocked read of its output. A call that is asked to stop
    /// after this fails even if its function returns a value, because the output may be cut off.
    ///
    /// A daemon that leaves its parent at once is not found, and nothing is ended if this JVM is killed.
    ///
    /// @param program what to start
    /// @return the running program
    /// @throws IOException if it cannot be started
    /// @throws CancellationException if the call has ended, or was asked to stop
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default Process start(ProcessBuilder program) throws IOException {
        throw new UnsupportedOperationException(getClass().getName() + " starts no programs; use ProcessBuilder.start");
    }

    /// Returns a folder that is empty when the attempt begins, and is deleted however it ends. A [DataFile] in it can
    /// be the result.
    ///
    /// @return the same absolute path on each call
    /// @throws IOException if it cannot be created
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default Path folder() throws IOException {
        throw new UnsupportedOperationException(getClass().getName() + " has no folder; use Files.createTempDirectory");
    }

    /// Runs a program in the [#folder], with empty input, and waits for its end. It ends with this call, as one of
    /// [#start] does. No shell reads the words.
    ///
    /// ```java
    /// String text = Files.readString(task.run("tesseract", scan, "-").path());
    /// ```
    ///
    /// @param command the program and its arguments: strings, numbers, paths, [DataFile]s, or collections of these
    /// @return its standard output, which lasts as long as the folder
    /// @throws ProgramFailedException if its exit code is not 0
    /// @throws IOException if it cannot be started
    /// @throws InterruptedException if the call is asked to stop
    /// @throws UnsupportedOperationException if this is another implementation of the interface that does not
    ///     support it
    default DataFile run(Object... command) throws IOException, InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " starts no programs; use ProcessBuilder.start");
    }

    /// Which units of a named resource this call holds, such as GPU 1 of the node's 4. No other call on the node has
    /// them until this one ends.
    ///
    /// @param resource as in [Placement#requiring]
    /// @return ascending numbers, counted from 0; empty if the call requires none, or more than 1,024
    default List<Integer> units(String resource) {
        return List.of();
    }

    /// The value of `CUDA_VISIBLE_DEVICES` with which a program sees only the [#units] of this call. If the node has
    /// that variable itself, as under Slurm, the units count its entries.
    ///
    /// ```java
    /// ProcessBuilder whisper = new ProcessBuilder("whisper", "talk.wav");
    /// whisper.environment().put("CUDA_VISIBLE_DEVICES", TaskContext.current().visibleDevices("gpu"));
    /// ```
    ///
    /// @param resource the one that stands for the node's GPUs
    /// @return such as `1` or `0,3`; empty, which hides all devices, if the call holds none
    /// @throws IllegalStateException `HYP-PROC-004` if the node declares more units than its variable lists
    default String visibleDevices(String resource) {
        return String.join(",", units(resource).stream().map(String::valueOf).toList());
    }

    /// Opens the receiving end of a channel under a name on this node. It closes with the call.
    ///
    /// @param name unique among the open receivers of this node
    /// @return the receiver; its [ChannelReceiver#address] can be sent to the task that writes
    /// @throws IllegalStateException if the name is taken
    ChannelReceiver receive(String name);

    /// Opens the sending end of a channel to a receiver. If the receiver has not been opened yet, writing waits
    /// for it. If the sender is still open when the call ends, it is closed and the receiver gets an error.
    ///
    /// @param address where the receiver is
    /// @return the sender
    ChannelSender send(ChannelAddress address);
}
