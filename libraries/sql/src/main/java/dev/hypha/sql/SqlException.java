package dev.hypha.sql;

/// A query has no result. The message begins with a code; if the fault has a place in the query's text, its last two
/// lines show that place.
public final class SqlException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    /// Why there is no result.
    public enum Kind {
        /// The text is no valid query, or a value does not fit an operation.
        WRONG("HYP-SQL-001"),
        /// The text is not one `SELECT`, or reads something that is no table.
        REFUSED("HYP-SQL-002"),
        /// The user has no right to a table.
        DENIED("HYP-SQL-003"),
        /// The query needs more memory or disk than its budget.
        TOO_LARGE("HYP-SQL-004"),
        /// The deadline has passed.
        TIMED_OUT("HYP-SQL-005"),
        /// A part of a table is missing in a strict query, or all of it.
        INCOMPLETE("HYP-SQL-006"),
        /// A file of a table cannot be read.
        FILE("HYP-SQL-007"),
        /// The engine is missing, cannot start, or has ended.
        ENGINE("HYP-SQL-008"),
        /// A record does not fit the rows.
        MAPPING("HYP-SQL-009");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The stable code, such as `HYP-SQL-001`.
        public String code() {
            return code;
        }

        /// Creates an exception of this kind.
        ///
        /// @param reason the offending value, and what to do
        public SqlException because(String reason) {
            return new SqlException(this, reason);
        }
    }

    private SqlException(Kind kind, String reason) {
        super(kind.code + " " + reason);
        this.kind = kind;
    }

    /// Why there is no result.
    public Kind kind() {
        return kind;
    }

    /// The message without its code.
    public String reason() {
        return String.valueOf(getMessage()).substring(kind.code.length() + 1);
    }
}
