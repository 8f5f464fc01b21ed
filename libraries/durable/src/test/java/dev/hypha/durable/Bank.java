package dev.hypha.durable;

import static java.time.Duration.ofDays;

import dev.hypha.annotations.DistributedFunction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;

/// The state for each key that the guides show: as a workflow, and in a table.
final class Bank {
    private Bank() {}

    @DistributedFunction(idempotent = true)
    static long account(long balance) throws InterruptedException {
        Durable durable = Durable.current();
        for (int i = 0; i < 50; i++) {
            Optional<Message<Long>> next = durable.nextMessage("booking " + i, "book", Long.class, ofDays(365));
            if (next.isEmpty()) {
                if (balance == 0 && durable.closeInbox()) {
                    return 0;
                }
            } else if (balance + next.get().value() < 0) {
                next.get().refuse("the balance is " + balance);
            } else {
                balance += next.get().value();
                durable.publish("balance", balance);
                next.get().reply(balance);
            }
        }
        return durable.continueAsNew(BankCalls.account(balance));
    }

    static void add(Connection connection, String name, long amount) throws SQLException {
        try (PreparedStatement add = connection.prepareStatement("""
                INSERT INTO totals (name, total, token, last_call) VALUES (?, ?, ?, ?) ON CONFLICT (name) DO UPDATE
                SET total = totals.total + excluded.total, token = excluded.token, last_call = excluded.last_call
                WHERE totals.token < excluded.token AND totals.last_call <> excluded.last_call""")) {
            add.setString(1, name);
            add.setLong(2, amount);
            add.setLong(3, Durable.current().token());
            add.setString(4, Durable.current().idempotencyKey());
            add.executeUpdate();
        }
    }
}
