package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.Set;
import org.sqlite.SQLiteException;

/// Interprets the errors of both databases.
final class SqlErrors {
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_READONLY = 8;
    private static final int SQLITE_CORRUPT = 11;
    private static final int SQLITE_FULL = 13;
    private static final int SQLITE_NOTADB = 26;

    private SqlErrors() {}

    /// Whether the transaction was rolled back for the sake of another one.
    static boolean isConflict(SQLException e) {
        return Set.of("40001", "40P01").contains(state(e));
    }

    /// Whether an open connection has ended. After a timeout, another try would only make the caller wait again.
    static boolean isCutOff(SQLException e) {
        return (state(e).startsWith("08") || state(e).equals("57P01"))
                && !(e instanceof SQLTransientConnectionException)
                && !(e.getCause() instanceof SocketTimeoutException);
    }

    static boolean isDuplicate(SQLException e) {
        return state(e).equals("23505");
    }

    static boolean isReadOnly(SQLException e) {
        return state(e).equals("25006") || sqliteCode(e) == SQLITE_READONLY;
    }

    static boolean isOfMissingTable(SQLException e) {
        return state(e).equals(Errors.MISSING_TABLE_STATE)
                || String.valueOf(e.getMessage()).contains("no such table");
    }

    static boolean isBusy(SQLException e) {
        return sqliteCode(e) == SQLITE_BUSY;
    }

    static DurableException of(String database, SQLException e) {
        // Only the first line, also in the cause: the rest may contain the values of a row.
        Throwable root = e instanceof SQLTransientConnectionException && e.getCause() != null ? e.getCause() : e;
        String said = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
        if (sqliteCode(e) == SQLITE_CORRUPT || sqliteCode(e) == SQLITE_NOTADB) {
            return Errors.damagedFile(database + " is no intact SQLite file (" + said + ")");
        }
        String remedy;
        if (isReadOnly(e)) {
            remedy = "is read-only; let it take writes, or name the primary server";
        } else if (state(e).equals("53100") || sqliteCode(e) == SQLITE_FULL) {
            remedy = "is full; make room there";
        } else if (state(e).equals("55000") && said.contains("hypha_durable_")) {
            remedy = "publishes a table without a key; let its owner run ALTER TABLE ... REPLICA IDENTITY FULL";
        } else if (isOfMissingTable(e)) {
            remedy = "has lost tables of durable calls; keep them from tools that clean it, as with durable.schema";
        } else if (isConflict(e)) {
            remedy =
                    "has rolled the transaction back, because it conflicts with another; run the whole transaction again";
        } else if (state(e).equals("57014")) {
            remedy =
                    "has ended a slow statement; look for a long transaction that has submitted, signalled or cancelled the same call";
        } else if (state(e).equals("42501")) {
            remedy = "refuses the user a right; let the owner run what 'hypha durable schema --grant USER' prints";
        } else if (Set.of("26000", "42P05").contains(state(e))) {
            remedy = "is behind a pooler that mixes up prepared statements; add prepareThreshold=0 to its URL";
        } else if (e instanceof SQLTransientConnectionException && e.getCause() == null) {
            remedy =
                    "has given no connection in time; see that it can be reached, and that nothing holds its whole pool";
        } else if (isBusy(e) || state(e).equals("55P03")) {
            remedy = "is locked by another transaction; keep those short";
        } else if (state(e).startsWith("28") || Set.of("3D000", "3F000").contains(state(e))) {
            remedy = "refuses the user, the password, the database or a right in it";
        } else {
            remedy = "cannot be used; see that it runs and can be reached";
        }
        DurableException failure = Errors.unavailable(database + " " + remedy + " (" + said + ")");
        failure.initCause(new SQLException(said, isOfMissingTable(e) ? Errors.MISSING_TABLE_STATE : e.getSQLState()));
        return failure;
    }

    private static String state(SQLException e) {
        return Objects.requireNonNullElse(e.getSQLState(), "");
    }

    private static int sqliteCode(SQLException e) {
        return e instanceof SQLiteException ? e.getErrorCode() & 0xff : 0;
    }
}
