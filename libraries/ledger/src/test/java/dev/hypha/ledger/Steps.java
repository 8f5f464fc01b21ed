package dev.hypha.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.ledger.internal.state.Action;
import dev.hypha.ledger.internal.state.LogEntry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/// What many tests of ledgers do.
public final class Steps {
    public static final Duration LONG = Duration.ofMinutes(3);

    private Steps() {}

    /// Lets members propose and approve a motion, and returns what has become of it.
    public static Proposal pass(Members members, Motion motion, String... voters) throws InterruptedException {
        Ledger first = members.of(voters[0]);
        long id = first.propose(motion).id();
        for (int i = 1; i < voters.length; i++) {
            members.of(voters[i]).approve(id);
        }
        return first.await(id, LONG);
    }

    public static void carry(Members members, Motion motion) throws InterruptedException {
        Proposal decided = pass(members, motion, "a", "b", "c");
        assertEquals(Proposal.Status.COMMITTED, decided.status(), decided::toString);
    }

    /// The next roster, with these weights in the order of the current one.
    public static Roster weighted(Roster roster, long... weights) {
        return new Roster(
                roster.number() + 1,
                IntStream.range(0, weights.length)
                        .mapToObj(i -> roster.members().get(i).withWeight(weights[i]))
                        .toList());
    }

    public static void assertRefused(String part, Executable action) {
        String message = assertThrows(RuntimeException.class, action).getMessage();
        assertTrue(message.startsWith("HYP-") && message.contains(part), message);
    }

    public static byte[] command(Action action) {
        return LogEntry.CODEC.encode(new LogEntry(ThreadLocalRandom.current().nextLong(), Long.MAX_VALUE, action));
    }

    public static byte[] command(Command command) {
        return command(new Action.Operate(command));
    }

    public static Command.Transaction put(String space, String key, String json, Condition condition) {
        return new Command.Transaction(List.of(new Write(space, key, Optional.of(json), condition)));
    }

    public static byte[] module(String name) throws IOException {
        try (InputStream in = Steps.class.getResourceAsStream(name + ".wasm")) {
            return in.readAllBytes();
        }
    }

    /// Runs tasks at once, and fails if one does.
    public static <T> List<T> race(List<Callable<T>> tasks) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<T> results = new ArrayList<>();
            for (Future<T> each : threads.invokeAll(tasks)) {
                results.add(each.get());
            }
            return results;
        }
    }
}
