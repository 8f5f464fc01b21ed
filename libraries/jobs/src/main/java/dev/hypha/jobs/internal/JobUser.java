package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.security.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The user for whom the console makes the requests of this thread. They carry the user to the node that decides them.
public final class JobUser {
    private static final ScopedValue<Identity> CURRENT = ScopedValue.newInstance();

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private JobUser() {}

    /// Makes requests for a user.
    public static <T> T call(Identity user, ScopedValue.CallableOp<T, InterruptedException> requests)
            throws InterruptedException {
        return ScopedValue.where(CURRENT, user).call(requests);
    }

    /// The user; empty if the process asks for itself.
    public static Optional<Identity> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// Lets a node decide whether the user, if there is one, may have a job with some paths checked.
    ///
    /// @throws JobException if not
    public static void admitCheck(DistributedRuntime runtime, JobKind kind, List<JobPath> paths)
            throws InterruptedException {
        admitAhead(runtime, kind, false, paths);
    }

    /// Nodes of earlier releases lack the function, and a policy that was written for them may not grant it.
    static void admitAhead(DistributedRuntime runtime, JobKind kind, boolean startsMaster, List<JobPath> paths)
            throws InterruptedException {
        if (!CURRENT.isBound()) {
            return;
        }
        Call<?> call = kind.admitAhead(
                CURRENT.get().uri(),
                startsMaster,
                paths.stream().map(JobPath::text).toList());
        if (runtime.spawn(call.within(PATIENCE)).outcome() instanceof Outcome.Failed<?> failed
                && !(failed.failure() instanceof Failure.Incompatible || failed.failure() instanceof Failure.Denied)) {
            Failure failure = failed.failure();
            throw JobException.denialIn(failure)
                    .orElseGet(() -> new JobException(
                            JobException.Kind.MASTER,
                            "no node decides the request; try again: " + failure.code() + " " + failure.message(),
                            Optional.of(failure)));
        }
    }
}
