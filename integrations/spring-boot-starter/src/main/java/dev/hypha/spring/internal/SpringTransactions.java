package dev.hypha.spring.internal;

import dev.hypha.durable.DurableOptions;
import java.sql.Connection;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Lets durable calls join the transactions that Spring runs on a data source.
record SpringTransactions(DataSource source) implements DurableOptions.Transactions {
    /// The options for a store in the application's database.
    static DurableOptions optionsFor(DataSource given) {
        SpringTransactions transactions = of(given);
        return DurableOptions.dataSource(transactions.source).joining(transactions);
    }

    static SpringTransactions of(DataSource given) {
        // Workers need connections of their own, which this proxy would not give them.
        return new SpringTransactions(
                given instanceof TransactionAwareDataSourceProxy proxy
                        ? Objects.requireNonNull(proxy.getTargetDataSource())
                        : given);
    }

    /// Code that runs after the commit still has the connection, but nothing would commit what it writes there.
    @Override
    public Optional<Connection> current() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                        && TransactionSynchronizationManager.isSynchronizationActive()
                        && !CommitMark.isSet()
                        && TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder
                ? Optional.of(holder.getConnection())
                : Optional.empty();
    }

    @Override
    public void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }
}
