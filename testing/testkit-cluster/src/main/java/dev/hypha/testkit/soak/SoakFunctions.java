package dev.hypha.testkit.soak;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.Outcome.Success;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The functions that the soak of an older release calls on workers of this one. Each writes its start and its end to
/// a file of its process, in the folder that the caller names.
final class SoakFunctions {
    /// More attempts than there are faults in a round, so that a failed idempotent call means an error in the
    /// runtime.
    private static final RetryPolicy PERSISTENT = new RetryPolicy(100, Duration.ofMillis(10), Duration.ofMillis(200));

    private SoakFunctions() {}

    @DistributedFunction
    static long once(String ledger, int millis, long value) throws InterruptedException {
        return recorded(ledger, true, millis, value);
    }

    @DistributedFunction(idempotent = true)
    static long again(String ledger, int millis, long value) throws InterruptedException {
        return recorded(ledger, false, millis, value);
    }

    private static long recorded(String ledger, boolean once, int millis, long value) throws InterruptedException {
        write(ledger, "start", once);
        Thread.sleep(millis);
        write(ledger, "end", once);
        return value;
    }

    /// A tree of calls that may all be repeated. Returns the sum of its leaves.
    @DistributedFunction(idempotent = true)
    static long treeAgain(String ledger, int millis, long value) throws InterruptedException {
        write(ledger, "start", false);
        List<JoinHandle<Long>> leaves = new ArrayList<>();
        for (long part : parts(value)) {
            leaves.add(TaskContext.current()
                    .runtime()
                    .spawn(SoakFunctionsCalls.again(ledger, millis, part).retrying(PERSISTENT)));
        }
        long sum = 0;
        for (JoinHandle<Long> leaf : leaves) {
            sum += leaf.join();
        }
        write(ledger, "end", false);
        return sum;
    }

    /// A tree of calls that must not run twice. Leaves may be lost; their values are then added here.
    @DistributedFunction
    static long treeOnce(String ledger, int millis, long value) throws InterruptedException {
        write(ledger, "start", true);
        long sum = 0;
        for (long part : parts(value)) {
            Call<Long> leaf = SoakFunctionsCalls.once(ledger, millis, part).retrying(PERSISTENT);
            Outcome<Long> outcome = TaskContext.current().runtime().spawn(leaf).outcome();
            sum += outcome instanceof Success<Long>(Long got) ? got : part;
        }
        write(ledger, "end", true);
        return sum;
    }

    private static long[] parts(long value) {
        return new long[] {value / 3, value / 3, value - 2 * (value / 3)};
    }

    /// A stream, because the interrupt of a cancelled call would close a channel.
    private static void write(String ledger, String what, boolean once) {
        TaskContext task = TaskContext.current();
        String line = task.id() + " " + task.attempt() + " " + what + (once ? " once\n" : " again\n");
        File file = new File(ledger, ProcessHandle.current().pid() + ".ledger");
        try (FileOutputStream out = new FileOutputStream(file, true)) {
            out.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger " + file + " cannot be written", e);
        }
    }
}
