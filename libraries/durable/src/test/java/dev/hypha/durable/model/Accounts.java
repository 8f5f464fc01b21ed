package dev.hypha.durable.model;

import static java.time.Duration.ofDays;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Message;
import java.util.Map;
import java.util.Optional;

/// Runs each [EditedAccount] with the code that it has at the moment.
public final class Accounts {
    static final String TOPIC = "book";

    private final Map<Long, EditedAccount> accounts;

    /// A checkpoint.
    public record Turn(int number, int balance) {}

    /// A reply.
    ///
    /// @param print differs in each replay, which must block nothing
    public record Receipt(int balance, int print) {}

    Accounts(Map<Long, EditedAccount> accounts) {
        this.accounts = accounts;
    }

    @DistributedFunction(name = "model.effect", idempotent = true)
    public void effect(long seed, String what) {
        accounts.get(seed).did(what);
    }

    @DistributedFunction(name = "model.account", idempotent = true, checkpoint = Turn.class)
    public int account(long seed, int opening) throws InterruptedException {
        Durable durable = Durable.current();
        EditedAccount account = accounts.get(seed);
        EditedAccount.Code code = account.started();
        Optional<Turn> restored = TaskContext.current().restored(Turn.class);
        int balance = restored.map(Turn::balance).orElse(opening);
        boolean isNewAtTop = code.hasMarker() && account.asksAtTop && durable.patched("bank");
        for (int i = restored.map(Turn::number).orElse(0); i < code.turns(); i++) {
            if (account.hasCheckpoints && i % 2 == 1) {
                TaskContext.current().checkpoint(new Turn(i, balance));
            }
            boolean isNew = isNewAtTop || (code.hasMarker() && !account.asksAtTop && durable.patched("bank " + i));
            Message<Integer> next = durable.nextMessage("booking " + i, TOPIC, Integer.class, ofDays(999))
                    .orElseThrow();
            if (balance + next.value() < code.floor()) {
                next.refuse("the balance is " + balance);
            } else {
                balance += next.value();
                next.reply(new Receipt(balance, account.nextPrint()));
                durable.step(
                                (isNew ? "new bank " : "old bank ") + i,
                                AccountsCalls.effect(seed, "charge " + next.key()))
                        .join();
            }
            if (code.logs()) {
                durable.step("log " + i, AccountsCalls.effect(seed, "log " + next.key()))
                        .join();
            }
            try {
                account.finished(next.key());
            } catch (IllegalStateException e) {
                if (account.alertsOfFailures) {
                    durable.step("alert " + i, AccountsCalls.effect(seed, "alert " + next.key()))
                            .join();
                }
                throw e;
            }
        }
        return durable.continueAsNew(AccountsCalls.account(seed, balance));
    }
}
