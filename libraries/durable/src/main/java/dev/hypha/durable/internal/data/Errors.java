package dev.hypha.durable.internal.data;

import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableException.Kind;
import dev.hypha.spi.internal.RuntimeClosed;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/// The exceptions that several classes throw.
public final class Errors {
    public static final String NO_STORE = "HYP-DUR-001";
    public static final String DAMAGED = "HYP-DUR-009";
    public static final String OTHER_STORE = "HYP-DUR-011";
    public static final String BAD_VALUE = "HYP-DUR-015";
    public static final String UNREADABLE = "HYP-DUR-019";
    public static final String BLOCKED = "HYP-DUR-021";
    public static final String OLDER_WORKERS = "HYP-DUR-050";
    public static final String CLOSED = RuntimeClosed.CODE;

    /// What PostgreSQL calls a table that does not exist.
    public static final String MISSING_TABLE_STATE = "42P01";

    private static final String NO_ROW_STATE = "02000";
    private static final String UNKNOWN = "HYP-DUR-007";

    private Errors() {}

    public static String withoutCode(DurableException e) {
        return String.valueOf(e.getMessage()).substring(e.code().length() + 1);
    }

    /// Whether the store or its set-up is at fault, and not the request.
    public static boolean isOfStore(DurableException e) {
        return e.kind() == Kind.UNAVAILABLE || e.kind() == Kind.UNUSABLE;
    }

    /// Whether PostgreSQL has given up waiting for the rows of another transaction.
    public static boolean isLocked(DurableException e) {
        return e.getCause() instanceof SQLException cause && "55P03".equals(cause.getSQLState());
    }

    /// Whether a function has let [#unknown] escape. Its data has the code only at the start of its message.
    public static boolean isForUnknownId(ThrowableData thrown) {
        return (thrown.isA(DurableException.class.getName()) && thrown.message().startsWith(UNKNOWN + " "))
                || thrown.cause().filter(Errors::isForUnknownId).isPresent();
    }

    /// The application's database is of a kind in which no durable calls can be stored.
    ///
    /// @param remedy such as `use PostgreSQL`
    public static DurableException unsupported(String database, String remedy) {
        DurableException e = new DurableException(
                Kind.UNUSABLE, "HYP-DUR-020", "durable calls cannot be stored in " + database + "; " + remedy);
        e.initCause(new SQLFeatureNotSupportedException(database));
        return e;
    }

    public static boolean isUnsupported(DurableException e) {
        return e.kind() == Kind.UNUSABLE && e.getCause() instanceof SQLFeatureNotSupportedException;
    }

    public static DurableException noStore(String who) {
        return new DurableException(
                Kind.UNUSABLE,
                NO_STORE,
                who + " a store for durable calls; set durable.path or durable.url on the workers, or call"
                        + " Durable.start");
    }

    public static DurableException unavailable(String what) {
        return new DurableException(
                Kind.UNAVAILABLE,
                "HYP-DUR-002",
                what + ". The request may have been carried out; it is safe to submit the same id again");
    }

    public static DurableException tooLarge(String what, long bytes, int most) {
        return new DurableException(
                Kind.INVALID,
                "HYP-DUR-004",
                what + " would take " + bytes + " bytes, and may take " + most
                        + "; store the data elsewhere, and pass where it is");
    }

    public static DurableException unknown(String id) {
        return new DurableException(
                Kind.NOT_FOUND,
                UNKNOWN,
                "no durable call has the id '" + id + "'. It was never submitted, its transaction has not committed,"
                        + " or it was deleted; 'hypha durable ls' lists the calls");
    }

    public static DurableException badCursor(String cursor) {
        return badValue("'" + cursor + "' is no cursor; pass that of the previous page");
    }

    /// No worker can read a request.
    ///
    /// @param feature such as `this filter`
    public static DurableException olderWorkers(String feature, DurableException refusal) {
        DurableException e = new DurableException(
                Kind.INVALID,
                OLDER_WORKERS,
                "all workers with the store run an older release of Hypha, which lacks " + feature
                        + "; upgrade one of them, or give 'hypha durable' the store with --path or --url");
        e.initCause(refusal);
        return e;
    }

    public static DurableException wrongState(String what) {
        return new DurableException(Kind.CONFLICT, "HYP-DUR-008", what);
    }

    public static DurableException damaged(String what) {
        return new DurableException(
                Kind.UNUSABLE, DAMAGED, what + "; restore the data from a backup, or delete it and submit it again");
    }

    public static DurableException withoutHeader() {
        DurableException e = damaged("the table hypha_durable_meta has 0 rows instead of one");
        e.initCause(new SQLException("no row", NO_ROW_STATE));
        return e;
    }

    /// Whether the store may have been emptied or dropped while the node ran.
    public static boolean isOfClearedStore(DurableException e) {
        return e.getCause() instanceof SQLException cause
                && (NO_ROW_STATE.equals(cause.getSQLState()) || MISSING_TABLE_STATE.equals(cause.getSQLState()));
    }

    /// Its kind is that of a replica which may become the primary.
    public static DurableException readOnlyTransaction(SQLException cause) {
        DurableException e = new DurableException(
                Kind.UNAVAILABLE,
                "HYP-DUR-002",
                "nothing was stored, because the application's transaction is read-only; remove its readOnly = true,"
                        + " or make the request outside it. Else its connection leads to a replica");
        e.initCause(new SQLException("read-only", cause.getSQLState()));
        return e;
    }

    public static DurableException damagedFile(String what) {
        return new DurableException(
                Kind.UNUSABLE, DAMAGED, what + "; check the path, or restore the file from a backup");
    }

    public static DurableException otherStore(String what) {
        return new DurableException(
                Kind.UNUSABLE, OTHER_STORE, what + "; give all nodes the same database and schema, or the same file");
    }

    public static DurableException badValue(String what) {
        return new DurableException(Kind.INVALID, BAD_VALUE, what);
    }

    public static DurableException closed() {
        return new DurableException(Kind.UNUSABLE, CLOSED, "the runtime is closed");
    }
}
