package dev.hypha.testkit.internal.mix;

import dev.hypha.Call;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.TaskId;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Spawns calls by their plans, cancels them, and reports their outcomes. Any thread may use it.
public final class MixCaller {
    private final DistributedRuntime runtime;
    private final String node;

    private interface Action {
        void run() throws InterruptedException;
    }

    /// Makes the caller of a runtime.
    public MixCaller(DistributedRuntime runtime) {
        this.runtime = runtime;
        this.node = runtime.self().id().name();
    }

    /// Spawns a call whose name no other call of the mix has. With [Feature#SCOPES] it waits until the scope is closed.
    ///
    /// @return the handles: two for a key, none if the call is detached or the runtime is closed
    public List<JoinHandle<?>> spawn(Plan plan) throws InterruptedException {
        List<JoinHandle<?>> handles = new ArrayList<>();
        try {
            spawnOnce(plan).ifPresent(handles::add);
            if (plan.has(Feature.KEYS)) {
                if (plan.number("repeats later", 2) == 0) {
                    Reporter.host().awaitChance(plan.moment("repetition"));
                }
                spawnOnce(plan).ifPresent(handles::add);
            }
        } catch (IllegalStateException e) {
            if (!ErrorGuard.isRuntimeClosed(e)) {
                throw e;
            }
        }
        return handles;
    }

    private Optional<JoinHandle<?>> spawnOnce(Plan plan) throws InterruptedException {
        long seed = plan.mix().seed();
        String name = plan.name();
        byte[] argument = plan.argument();
        Call<?> call;
        if (plan.has(Feature.NON_BLOCKING)) {
            call = MixFunctionsCalls.inline(seed, name);
        } else if (plan.has(Feature.COMPUTING)) {
            call = MixFunctionsCalls.computing(seed, name);
        } else if (plan.has(Feature.FILES) && Reporter.host().folder().isPresent()) {
            DataFile input = fileWith(argument, name);
            call = plan.has(Feature.RETRIES)
                    ? MixFunctionsCalls.convertsAgain(seed, name, input)
                    : MixFunctionsCalls.converts(seed, name, input);
        } else if (plan.has(Feature.RETRIES)) {
            call = MixFunctionsCalls.idempotent(seed, name, argument);
        } else if (plan.has(Feature.POOLED)) {
            call = MixFunctionsCalls.pooled(seed, name, argument);
        } else if (plan.has(Feature.LARGE_ARGUMENTS)
                || plan.has(Feature.LARGE_RESULTS)
                || plan.has(Feature.CHANGED_ARGUMENTS)) {
            call = MixFunctionsCalls.mutable(seed, name, argument);
        } else {
            call = MixFunctionsCalls.immutable(seed, name);
        }
        return new Spawn<>(new Reporter(plan, node, "", 0), plan.applyTo(call), argument).start();
    }

    private static DataFile fileWith(byte[] content, String call) {
        try {
            return DataFile.of(
                    Files.write(Reporter.host().folder().orElseThrow().resolve(call.replace('/', '-')), content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Spawn<R> {
        private final Reporter reporter;
        private final Plan plan;
        private final Call<R> call;
        private final byte[] argument;

        Spawn(Reporter reporter, Call<R> call, byte[] argument) {
            this.reporter = reporter;
            this.plan = reporter.plan();
            this.call = call;
            this.argument = argument;
        }

        Optional<JoinHandle<?>> start() throws InterruptedException {
            if (plan.has(Feature.SCOPES)) {
                return Optional.of(inScope());
            }
            reporter.tell(Kind.SPAWNING, plan.features().toString());
            if (plan.has(Feature.DETACHED)) {
                spawned(runtime.detach(call));
                return Optional.empty();
            }
            return Optional.of(watch(runtime.spawn(call)));
        }

        private JoinHandle<R> inScope() throws InterruptedException {
            AtomicBoolean closed = new AtomicBoolean();
            try (JoinScope<R> scope = runtime.scope(1)) {
                var _ = scope.onProgress(
                        (_, _) -> reporter.require(!closed.get(), Invariant.SCOPES, "progress was told after close"));
                if (plan.has(Feature.RATES)) {
                    var _ = scope.rate(50, Duration.ofSeconds(1));
                }
                if (plan.has(Feature.SPECULATION)) {
                    runQuickCalls(scope.speculate());
                }
                reporter.tell(Kind.SPAWNING, plan.features().toString());
                JoinHandle<R> handle = watch(scope.spawn(call));
                if (plan.number("leaves early", 2) == 0) {
                    Reporter.host().awaitChance(plan.end("scope"));
                } else {
                    var _ = scope.next();
                }
                return handle;
            } finally {
                closed.set(true);
                reporter.tell(Kind.SCOPE_CLOSED);
            }
        }

        @SuppressWarnings("unchecked") // the scope's call has the same function
        private void runQuickCalls(JoinScope<R> scope) throws InterruptedException {
            Call<R> quick = (Call<R>) MixFunctionsCalls.idempotent(0, Plan.QUICK, new byte[0]);
            for (int i = 0; i < 3; i++) {
                var _ = scope.spawn(quick.within(Duration.ofMillis(200))); // else each waits long for a lost worker
                var _ = scope.next();
            }
        }

        private void spawned(TaskId id) {
            if (plan.has(Feature.CHANGED_ARGUMENTS)) {
                Arrays.fill(argument, (byte) 0);
            }
            reporter.of(id).tell(Kind.SPAWNED);
        }

        private JoinHandle<R> watch(JoinHandle<R> handle) {
            spawned(handle.id());
            beside(() -> tellOutcome(handle));
            if (plan.has(Feature.CANCELS)) {
                beside(() -> {
                    Reporter.host().awaitChance(plan.end("cancel"));
                    handle.cancel();
                    reporter.of(handle.id()).tell(Kind.CANCELLED);
                    tellOutcome(handle); // a second reading, which must agree
                });
            }
            return handle;
        }

        private void tellOutcome(JoinHandle<R> handle) throws InterruptedException {
            Reporter ofTask = reporter.of(handle.id());
            switch (handle.outcome()) {
                case Outcome.Success<R>(var value) -> {
                    boolean right = switch (value) {
                        case byte[] bytes -> Arrays.equals(bytes, plan.result());
                        case DataFile file -> hasResult(file);
                        case null, default -> plan.name().equals(value);
                    };
                    ofTask.require(right, Invariant.VALUES, "the result is not the function's");
                    ofTask.tell(Kind.SUCCEEDED);
                }
                case Outcome.Failed<R>(var _, var failure) ->
                    ofTask.tell(
                            failure.mayHaveRun() ? Kind.FAILED : Kind.FAILED_UNRUN,
                            failure.getClass().getSimpleName() + " " + failure.code() + " " + failure.message());
            }
        }

        /// The files of a result last only as long as its scope, its parent or its runtime.
        private boolean hasResult(DataFile file) {
            try {
                return Arrays.equals(Files.readAllBytes(file.path()), plan.result());
            } catch (IOException | IllegalStateException e) {
                return plan.has(Feature.SCOPES)
                        || plan.parent().isPresent()
                        || runtime.self().state() != NodeInfo.State.ACTIVE;
            }
        }

        private void beside(Action action) {
            Thread.startVirtualThread(() -> {
                try {
                    action.run();
                } catch (InterruptedException | RuntimeException e) {
                    reporter.require(false, Invariant.NO_ERRORS, "a handle threw " + e);
                }
            });
        }
    }
}
