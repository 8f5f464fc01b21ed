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
    public static final String CLOSED = RuntimeClosed.CODE;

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

    public static DurableException wrongState(String what) {
        return new DurableException(Kind.CONFLICT, "HYP-DUR-008", what);
    }

    public static DurableException damaged(String what) {
        return new DurableException(
                Kind.UNUSABLE, DAMAGED, what + "; restore the data from a backup, or delete it and submit it again");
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
