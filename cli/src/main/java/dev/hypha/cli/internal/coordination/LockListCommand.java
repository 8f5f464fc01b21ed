package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.LockInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha lock ls`.
@Command(
        name = "ls",
        aliases = "list",
        description = "Lists the locks that are taken, their holders, and who waits for them.")
final class LockListCommand extends CoordinationCommand {
    @Parameters(arity = "0..1", paramLabel = "LOCK", description = "Only the lock with this name.")
    private Optional<String> name = Optional.empty();

    LockListCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        List<LockInfo> locks = name.isEmpty()
                ? coordination.locks()
                : coordination.lockInfo(name.get()).stream().toList();
        Table table = new Table("LOCK", "STATE", "TOKEN", "NODE", "TASK", "FOR", "EXPIRES IN");
        for (LockInfo lock : locks) {
            table.add(row(lock.name(), "held", Long.toString(lock.token()), lock.holder()));
            lock.waiters().forEach(waiter -> table.add(row(lock.name(), "waiting", "-", waiter)));
        }
        print(
                Map.of("locks", locks),
                locks.isEmpty()
                        ? () -> out().println(name.isEmpty() ? "no lock is taken" : "the lock is free")
                        : () -> table.print(out()));
        return OK;
    }

    private static String[] row(String lock, String state, String token, LockInfo.Claimant who) {
        return new String[] {
            lock,
            state,
            token,
            who.node().name(),
            who.task().orElse("-"),
            DisplayText.duration(who.age()),
            DisplayText.duration(who.remaining())
        };
    }
}
