package dev.hypha.spring.internal;

import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Tells whether the thread's transaction has committed. Within `afterCommit`, Spring still reports it as active.
final class CommitMark implements TransactionSynchronization, PriorityOrdered {
    private static final ThreadLocal<Boolean> COMMITTED = new ThreadLocal<>();

    private boolean committed;

    private CommitMark() {}

    static void addTo(TransactionExecution committing) {
        if (committing.isNewTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new CommitMark());
        }
    }

    static boolean isSet() {
        return COMMITTED.get() != null;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        committed = true;
        resume();
    }

    @Override
    public void suspend() {
        COMMITTED.remove();
    }

    @Override
    public void resume() {
        if (committed) {
            COMMITTED.set(true);
        }
    }

    @Override
    public void afterCompletion(int status) {
        COMMITTED.remove();
    }
}
