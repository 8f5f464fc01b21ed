package dev.hypha.stream.jdbc;

import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.regex.Pattern;

/// Separates the failures that end a job from those that pass, by SQLSTATE.
final class SqlFailures {
    /// A lost connection, a conflict, a lack of resources, a shutdown or timeout, a failed disk, a lock, a standby.
    private static final Pattern PASSING = Pattern.compile("(?!08004)(08|40|53|57|58)...|55P03|25006|25P0[34]");

    /// PgBouncer reports all its errors as violations of the protocol, so only their texts tell a refused login.
    private static final Pattern LOGIN_AT_POOLER =
            Pattern.compile("(?i)authentication failed|no such (user|database)|login rejected");

    private SqlFailures() {}

    static StreamException fatal(String reasonAndRemedy) {
        return new StreamException(StreamException.Kind.FAILED, reasonAndRemedy + ", and resume the job");
    }

    /// Describes a failure that may pass.
    ///
    /// @throws StreamException if another attempt cannot help
    static IOException passing(Target target, SQLException failure) {
        String state = failure.getSQLState();
        boolean isLoginAtPooler = "08P01".equals(state)
                && LOGIN_AT_POOLER.matcher(String.valueOf(failure.getMessage())).find();
        String reason = reason(target, failure);
        if (state == null || (PASSING.matcher(state).matches() && !isLoginAtPooler)) {
            return new IOException(reason);
        }
        throw fatal(withRemedy(target, failure));
    }

    /// Whether the values of a row are the cause: a data exception, or a violated constraint.
    static boolean isOfRow(SQLException failure) {
        return String.valueOf(failure.getSQLState()).matches("2[23]...");
    }

    private static String reason(Target target, SQLException failure) {
        return target + " cannot be written: "
                + String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    static String withRemedy(Target target, SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        String remedy = switch (state) {
            case "08004", "08P01", "28000", "28P01", "3D000" -> "correct the url, the username or the password";
            case "42501" -> "grant the right";
            case "42P10" -> "create a unique index on the key columns " + target.key();
            case "23505" -> "name the unique columns as the sink's key, so that rows are replaced";
            default -> "make the table fit the results";
        };
        return reason(target, failure) + " (SQLSTATE " + state + "); " + remedy;
    }
}
