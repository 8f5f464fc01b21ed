package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.TaskContext;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A running call whose function is in another process. Used by the thread of the call.
public interface RelayedCall {
    /// The code of the call, as that process needs it.
    ///
    /// @param unit with its version; empty for the class path
    /// @param values writes what only a process with the same classes can read
    /// @param settings those that setups see
    record Code(String unit, CatalogueSet catalogues, ValueCodec values, Map<String, String> settings) {}

    Code code();

    TaskContext task();

    /// Takes the child that the queue has reserved. If an interceptor invokes the function again, it waits for another.
    ChildSupply.Lease takeChild(ProcessClass owner) throws InterruptedException;

    /// The units of all named resources that the call holds.
    Map<String, List<Integer>> units();

    /// How long the function may run, from [#begins] to [#returned].
    Optional<Duration> timeLimit();

    /// How long the call may take to stop before it is abandoned.
    Duration cancelGrace();

    /// Starts the time limit, with some extra time.
    void begins(Duration extra);

    void returned();

    boolean hasExceededTimeLimit();

    /// Records where the function is, for operators and for the failure at its time limit.
    void isAt(List<StackTraceElement> stack);

    /// The top of a new `TaskFolder`, which that process may create, and this one deletes.
    /// Empty if the node cannot write to its temporary folder, which most calls do not need.
    Optional<Path> newFolder();

    /// Throws if the function has deleted or changed a file of its arguments, so that it cannot begin again. Its caller
    /// then makes a new attempt, which does not count.
    void endIfFilesChanged(RuntimeException outcome);

    /// The encoded checkpoint of an earlier attempt.
    Optional<ByteBuffer> restored();

    /// Gives the caller the checkpoint that fills the rest of a message.
    void keep(WireReader checkpoint);

    /// Records that the function starts a program.
    ///
    /// @param name that of `ProgramFiles.nameOf`
    void startsProgram(Optional<String> name);

    /// Records that some of its programs have ended. It is told before a checkpoint.
    void programsEnded(int stillRunning);

    /// Returns what the thread throws to end the call with a failure of the other process.
    RuntimeException endWith(Failure failure);
}
