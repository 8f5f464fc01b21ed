package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.ledger.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands for the locks of a ledger.
final class LockCommands {
    private LockCommands() {}

    @Command(
            name = "lock",
            description = "Takes a lock, prints its token, and holds it for a time. Exits with 1 if it is lost.")
    static final class Lock extends LedgerCommand {
        @Parameters(paramLabel = "SPACE[/NAME]", description = "The lock.")
        private String name = "";

        @Option(names = "--for", required = true, paramLabel = "DURATION", description = "How long to hold it.")
        private String time = "";

        @Option(
                names = "--ttl",
                paramLabel = "DURATION",
                description = "How long it outlasts this command's death (default: 1m).")
        private String ttl = "1m";

        @Option(
                names = "--wait",
                paramLabel = "DURATION",
                description = "How long to wait for other holders (default: 1m).")
        private String wait = "1m";

        Lock(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            Duration held = ClientOptions.duration(time);
            try (Hold hold = ledger.lock(name, ClientOptions.duration(ttl), ClientOptions.duration(wait))) {
                CountDownLatch lost = new CountDownLatch(1);
                hold.onLost(lost::countDown);
                print(Map.of("lock", name, "token", hold.token()), Long.toString(hold.token()));
                out().flush();
                if (lost.await(held.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new CoordinationException(
                            CoordinationException.Kind.NOT_HELD, hold + " is lost; see 'hypha ledger status'");
                }
                return OK;
            }
        }
    }

    @Command(name = "locks", description = "Lists the locks that are taken, with the members that hold and await them.")
    static final class Locks extends LedgerCommand {
        /// A lock in JSON.
        record Row(String lock, long token, String holder, List<String> waiters) {}

        Locks(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            List<Row> rows = ledger.locks().stream()
                    .map(each -> new Row(
                            each.name(),
                            each.token(),
                            each.holder().node().name(),
                            each.waiters().stream().map(it -> it.node().name()).toList()))
                    .toList();
            Table table = new Table("LOCK", "TOKEN", "HOLDER", "WAITERS");
            rows.forEach(
                    row -> table.add(row.lock, Long.toString(row.token), row.holder, DisplayText.plain(row.waiters)));
            return rows.isEmpty() ? print(rows, "no locks") : print(rows, () -> table.print(out()));
        }
    }
}
