package dev.hypha.durable;

import dev.hypha.durable.internal.DurableLibrary;
import dev.hypha.durable.internal.GivenKeys;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// The store of a runtime's durable calls, for [Durable#start]. Immutable. What is not set here comes from the keys
/// `durable.*` of the runtime's configuration, or has their defaults.
public final class DurableOptions {
    private final Map<String, String> settings;
    private final @Nullable DataSource dataSource;
    private final @Nullable Transactions transactions;

    /// The transactions of a framework, which requests join without [Durable#in].
    public interface Transactions {
        /// Returns the connection of the current thread's transaction. Hypha neither commits nor closes it.
        ///
        /// @return empty outside a transaction
        Optional<Connection> current();

        /// Runs an action after the current transaction has committed. Without this, workers find its calls a quarter
        /// of a second later.
        ///
        /// @param action wakes the workers; quick
        default void afterCommit(Runnable action) {}
    }

    private DurableOptions(
            Map<String, String> settings, @Nullable DataSource dataSource, @Nullable Transactions transactions) {
        this.settings = Map.copyOf(settings);
        this.dataSource = dataSource;
        this.transactions = transactions;
    }

    /// A SQLite file, for the processes of one machine.
    ///
    /// @param file on a local disk; it and its folder are created if they are missing
    /// @return the options
    public static DurableOptions sqlite(Path file) {
        return new DurableOptions(Map.of("durable.path", file.toAbsolutePath().toString()), null, null);
    }

    /// The store that keys of the configuration describe.
    ///
    /// @param keys `durable.path` or `durable.url`, and any other keys `durable.*`
    /// @return the options
    /// @throws DurableException if a key is unknown, or a value is not allowed
    public static DurableOptions of(Map<String, String> keys) {
        return new DurableOptions(GivenKeys.check(keys), null, null);
    }

    /// The application's own database. A worker keeps one of its connections for its lease, so that a busy pool
    /// cannot make it lose its calls.
    ///
    /// @param dataSource of PostgreSQL or of a SQLite file. Each connection must be independent of the thread's
    ///     transaction. Hypha does not close it
    /// @return the options
    public static DurableOptions dataSource(DataSource dataSource) {
        return new DurableOptions(Map.of(), Objects.requireNonNull(dataSource, "dataSource"), null);
    }

    /// The same options, joining the transactions of a framework.
    ///
    /// @param given transactions in the database of the store
    /// @return the new options
    public DurableOptions joining(Transactions given) {
        return new DurableOptions(settings, dataSource, Objects.requireNonNull(given, "given"));
    }

    /// The same options with `durable.schema`.
    ///
    /// @param name the schema of the tables in PostgreSQL; it is created if it is missing
    /// @return the new options
    public DurableOptions schema(String name) {
        if (!DurableLibrary.isSchema(name)) {
            throw new IllegalArgumentException(
                    "the schema must have " + DurableLibrary.SCHEMA_RULE + ", was '" + name + "'");
        }
        return with("durable.schema", name);
    }

    /// The same options with another `durable.concurrency`.
    ///
    /// @param calls how many durable calls a worker runs at once; 0 for a node that only submits
    /// @return the new options
    public DurableOptions concurrency(int calls) {
        if (calls < 0) {
            throw new IllegalArgumentException("concurrency must not be negative, was " + calls);
        }
        return with("durable.concurrency", calls);
    }

    /// The same options with `durable.fit-to-pool`, for functions that use the connections of a HikariCP pool.
    ///
    /// @return the new options
    public DurableOptions fitToPool() {
        return with("durable.fit-to-pool", true);
    }

    /// The same options with other `durable.waiting-bytes`.
    ///
    /// @param bytes the heap that waiting parents may take; with 0 each leaves memory at each wait
    /// @return the new options
    public DurableOptions waitingBytes(long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("the bytes of waiting parents must not be negative, was " + bytes);
        }
        return with("durable.waiting-bytes", bytes);
    }

    /// The same options with another `durable.lease`.
    ///
    /// @param lease how long a worker may be silent before others take over its calls; from a second to a day
    /// @return the new options
    public DurableOptions lease(Duration lease) {
        if (lease.compareTo(Duration.ofSeconds(1)) < 0 || lease.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("the lease must be from 1s to 1d, was " + lease);
        }
        return with("durable.lease", lease);
    }

    /// The same options with another `durable.retention`.
    ///
    /// @param retention how long calls that have succeeded or were cancelled stay; at least a minute
    /// @return the new options
    public DurableOptions retention(Duration retention) {
        if (retention.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException("the retention must be at least 1m, was " + retention);
        }
        return with("durable.retention", retention);
    }

    /// The same options with `durable.strict-signals`: a signal with a field that looks misspelt blocks its call
    /// until it is sent again.
    ///
    /// @return the new options
    public DurableOptions strictSignals() {
        return with("durable.strict-signals", true);
    }

    /// The same options with `durable.strict-replay`: a replay that differs from its history is blocked also if its
    /// code is unchanged, if it only gives a message another reply, or if it continues as new before the step at
    /// which it stands.
    ///
    /// @return the new options
    public DurableOptions strictReplay() {
        return with("durable.strict-replay", true);
    }

    /// The same options with `durable.lenient-replay`: changed code that leaves messages, steps or markers of its
    /// history behind gets a warning, and is not blocked.
    ///
    /// @return the new options
    public DurableOptions lenientReplay() {
        return with("durable.lenient-replay", true);
    }

    /// The same options with `durable.store-exception-fields`.
    ///
    /// @param store false keeps the fields of exceptions out of the store; `joinRethrowing` then cannot throw an
    ///     exception that has fields
    /// @return the new options
    public DurableOptions storeExceptionFields(boolean store) {
        return with("durable.store-exception-fields", store);
    }

    private DurableOptions with(String key, Object value) {
        Map<String, String> changed = new HashMap<>(settings);
        changed.put(key, value.toString());
        return new DurableOptions(changed, dataSource, transactions);
    }

    /// What is set, as keys of the configuration.
    ///
    /// @return such as `durable.lease` with `PT15S`
    public Map<String, String> settings() {
        return settings;
    }

    /// The application's database.
    ///
    /// @return empty for [#sqlite] and [#of]
    public Optional<DataSource> dataSource() {
        return Optional.ofNullable(dataSource);
    }

    /// The transactions of [#joining].
    ///
    /// @return empty if there are none
    public Optional<Transactions> transactions() {
        return Optional.ofNullable(transactions);
    }
}
