package dev.hypha.spring;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Functions that write the first half of a transfer, and then wait until they are stopped.
class Accounts {
    private final JdbcTemplate database;
    private final TransactionTemplate transactions;
    private final Steps steps;

    /// How far a function has come.
    static final class Steps {
        final CountDownLatch debited = new CountDownLatch(1);
        final CountDownLatch stopping = new CountDownLatch(1);
        final CompletableFuture<Boolean> released = new CompletableFuture<>();
    }

    Accounts(JdbcTemplate database, TransactionTemplate transactions, Steps steps) {
        this.database = database;
        this.transactions = transactions;
        this.steps = steps;
    }

    private void debit() {
        database.update("insert into entry values (-100)");
        steps.debited.countDown();
    }

    @DistributedFunction
    static void waitForEver() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    private void debitAndCatch() {
        debit();
        try {
            waitForEver();
        } catch (InterruptedException e) {
            // as a careless function does
        }
    }

    @Transactional
    @DistributedFunction
    void waits() throws InterruptedException {
        debit();
        waitForEver();
    }

    @Transactional
    @DistributedFunction
    void joins() throws InterruptedException {
        var child = TaskContext.current().runtime().spawn(AccountsCalls.waitForEver());
        debit();
        var unusedOutcome = child.outcome();
    }

    @Transactional
    @DistributedFunction
    void catches() {
        debitAndCatch();
    }

    @Transactional
    @DistributedFunction
    void keepsTheInterrupt() {
        debitAndCatch();
        Thread.currentThread().interrupt();
    }

    @Transactional
    @DistributedFunction
    void keepsTheInterruptAndThrows() {
        keepsTheInterrupt();
        throw new IllegalStateException("interrupted");
    }

    /// Sees the request before the interrupt has arrived.
    @Transactional
    @DistributedFunction
    void polls() {
        debit();
        while (!TaskContext.current().cancellation().isRequested()) {
            Thread.onSpinWait();
        }
    }

    @Async
    @Transactional
    @DistributedFunction
    void catchesOnAnExecutor() {
        debitAndCatch();
    }

    @DistributedFunction
    void catchesInATemplate() {
        transactions.executeWithoutResult(_ -> debitAndCatch());
    }

    @DistributedFunction
    void hidesTheRollback() {
        try {
            catchesInATemplate();
        } catch (RuntimeException e) {
            // as a careless function does
        }
    }

    @DistributedFunction
    void recordsItsStop() {
        try {
            catchesInATemplate();
        } finally {
            transactions.executeWithoutResult(_ -> database.update("insert into entry values (0)"));
        }
    }

    @Transactional
    @DistributedFunction(idempotent = true, checkpoint = Integer.class)
    void moves() {
        if (TaskContext.current().restored(Integer.class).isEmpty()) {
            TaskContext.current().checkpoint(1);
            debitAndCatch();
        }
    }

    @Transactional
    @DistributedFunction
    void endsWhenReleased() {
        debit();
        steps.released.join();
        boolean unusedFlag = Thread.interrupted();
    }

    @Transactional
    @DistributedFunction
    void commits() {
        TaskContext.current().cancellation().onRequest(steps.stopping::countDown);
        debit();
    }

    @Transactional
    @DistributedFunction
    void throwsAChecked() throws InterruptedException {
        debit();
        throw new InterruptedException("of its own");
    }
}
