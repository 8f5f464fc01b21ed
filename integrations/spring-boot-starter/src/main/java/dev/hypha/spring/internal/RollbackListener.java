package dev.hypha.spring.internal;

import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.InterruptibleCall;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/// Turns the commit of a transaction into a rollback if its call was asked to stop meanwhile. It throws to do so:
/// after `setRollbackOnly`, the code that commits would go on as if its rows were stored.
final class RollbackListener implements TransactionExecutionListener {
    /// Transactions that began after their function had received its interrupt. They may commit, so that a function
    /// can record that it was stopped.
    private final Set<TransactionExecution> cleanUps = weakSet();

    /// Transactions that end while the interrupt of their thread is put aside. It would close the connection.
    private final Set<TransactionExecution> interrupted = weakSet();

    private static Set<TransactionExecution> weakSet() {
        return Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    }

    /// Whether this thread works for a call that is asked to stop. The deadline counts before the node's timer has
    /// noticed it, because the call's children may time out first.
    static boolean callIsStopped() {
        if (!TaskContext.isBound()) {
            return false;
        }
        TaskContext task = TaskContext.current();
        return task.cancellation().isRequested()
                || task.remaining().filter(Duration::isZero).isPresent();
    }

    private static boolean writesForACall(TransactionExecution transaction) {
        return TaskContext.isBound() && transaction.isNewTransaction() && !transaction.isReadOnly();
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        if (writesForACall(transaction)
                && TaskContext.current().cancellation().isRequested()
                && !Thread.currentThread().isInterrupted()) {
            cleanUps.add(transaction);
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        CommitMark.addTo(transaction);
        if (!writesForACall(transaction)) {
            putInterruptAside(transaction);
            return;
        }
        boolean mayCommit = callIsStopped()
                ? cleanUps.remove(transaction)
                : !RunningCall.CURRENT.isBound()
                        || RunningCall.CURRENT.get().commits().begin(transaction);
        if (!mayCommit) {
            markRolledBack();
            putInterruptAside(transaction); // Spring does not call beforeRollback after this exception
            throw RunningCall.rollbackException();
        }
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        putInterruptAside(transaction);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        endCommit(transaction);
        restoreInterrupt(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        endCommit(transaction);
        if (writesForACall(transaction) && callIsStopped()) {
            markRolledBack();
        }
        restoreInterrupt(transaction);
    }

    private void putInterruptAside(TransactionExecution transaction) {
        if (callIsStopped() && TaskContext.current() instanceof InterruptibleCall call && call.takeInterrupt()) {
            interrupted.add(transaction);
        }
    }

    private void restoreInterrupt(TransactionExecution transaction) {
        if (callIsStopped() && interrupted.remove(transaction)) {
            Thread.currentThread().interrupt();
        }
    }

    private static void endCommit(TransactionExecution transaction) {
        if (writesForACall(transaction) && RunningCall.CURRENT.isBound()) {
            RunningCall.CURRENT.get().commits().end(transaction);
        }
    }

    private static void markRolledBack() {
        if (RunningCall.CURRENT.isBound()) {
            RunningCall.CURRENT.get().markRolledBack();
        }
    }
}
