package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.SqlException;
import java.util.Locale;

/// A limit of a query, which the child or its parent may find exceeded.
public enum Budget {
    MEMORY("memory", "sql.memory-bytes (--memory for 'hypha sql' itself)"),
    DISK("temporary files", "sql.disk-bytes (--disk for 'hypha sql' itself)");

    private final String what;
    private final String setting;

    Budget(String what, String setting) {
        this.what = what;
        this.setting = setting;
    }

    public SqlException exceeded(long bytes) {
        return SqlException.Kind.TOO_LARGE.because(String.format(
                Locale.ROOT,
                "the query needs more than %,d MB of %s; select fewer rows or columns, or raise %s",
                bytes / 1_000_000,
                what,
                setting));
    }
}
