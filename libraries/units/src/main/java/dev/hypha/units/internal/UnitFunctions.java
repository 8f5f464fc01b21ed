package dev.hypha.units.internal;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.List;

/// What deployers and other workers ask of a worker.
final class UnitFunctions {
    private static final String NAME = UnitsLibrary.FUNCTIONS;

    private UnitFunctions() {}

    /// Returns the JSON of the latest state that the worker can verify.
    @DistributedFunction(name = NAME + "state", idempotent = true)
    static Reply state(String name) throws InterruptedException {
        return here().answer(worker -> worker.state(name));
    }

    /// Returns the files that the caller must [#put]. When there are none, the worker has checked the version.
    @DistributedFunction(name = NAME + "propose", idempotent = true)
    static Reply propose(Signed next, String version) throws InterruptedException {
        return here().answer(worker ->
                worker.propose(next, version, TaskContext.current().caller()));
    }

    /// Loads a version that is to become active.
    @DistributedFunction(name = NAME + "prepare", idempotent = true)
    static Reply prepare(Signed next, boolean acceptsChanges) throws InterruptedException {
        return here().answer(worker -> worker.prepare(next, acceptsChanges));
    }

    /// Runs a function of that version.
    @DistributedFunction(name = NAME + "check")
    static Reply check(Signed next, String function) throws InterruptedException {
        return here().answer(worker -> worker.check(next, function));
    }

    /// Returns the number of calls that use what a state removes.
    @DistributedFunction(name = NAME + "users", idempotent = true)
    static Reply users(Signed next, String unit) throws InterruptedException {
        return here().answer(worker -> worker.users(next, unit));
    }

    /// Stores a state. The text is [States#OVERTAKEN] if another one came first.
    @DistributedFunction(name = NAME + "commit", idempotent = true)
    static Reply commit(Signed next) throws InterruptedException {
        return here().answer(worker -> worker.commit(next));
    }

    /// Applies a stored state. The text is a warning, or empty.
    @DistributedFunction(name = NAME + "apply", idempotent = true)
    static Reply apply(Signed stored) throws InterruptedException {
        return here().answer(worker -> worker.apply(stored));
    }

    /// Loads the caller's [TemporaryUnit], after [#propose].
    @DistributedFunction(name = NAME + "lease", idempotent = true)
    static Reply lease(Signed unit) throws InterruptedException {
        return here().answer(worker ->
                worker.leases().begin(unit, TaskContext.current().caller()));
    }

    /// Returns what that unit has printed. The last request ends the unit.
    @DistributedFunction(name = NAME + "output")
    static Leases.Output output(boolean isLast) {
        return here().takeOutput(TaskContext.current().caller(), isLast);
    }

    /// Ends anyone's temporary unit. The text is the version, or empty if the worker does not have it.
    @DistributedFunction(name = NAME + "end", idempotent = true)
    static Reply end(String version) throws InterruptedException {
        return here().answer(worker -> worker.leases().endForGood(version));
    }

    /// Takes the next piece of a file that a signed state names.
    @DistributedFunction(name = NAME + "put")
    static Reply put(Blob file, long upload, long offset, byte[] piece) throws InterruptedException {
        return here().answer(worker -> {
            worker.transfers().receive(TaskContext.current().caller(), file, upload, offset, piece);
            return Reply.OK;
        });
    }

    /// Sends files to the caller by [#put]. So a client, which nobody can call, cannot read any code.
    @DistributedFunction(name = NAME + "send", idempotent = true)
    static Reply send(List<Blob> files) throws InterruptedException {
        return here().answerQuietly(worker -> {
            worker.transfers().send(TaskContext.current().caller(), files);
            return Reply.OK;
        });
    }

    /// Takes the states of another worker, and returns its own and the files that it lacks.
    @DistributedFunction(name = NAME + "exchange", idempotent = true)
    static Reply exchange(List<Signed> states) throws InterruptedException {
        return here().answerQuietly(
                        worker -> worker.exchange(TaskContext.current().caller(), states));
    }

    @DistributedFunction(name = NAME + "status", idempotent = true)
    static WorkerStatus status() throws InterruptedException {
        return here().status();
    }

    private static UnitService here() {
        return UnitService.of(TaskContext.current().runtime());
    }
}
