package dev.hypha.sql.duckdb.internal.files;

import java.util.List;
import java.util.stream.Stream;

/// How the rows of a text file reach DuckDB. All paths give the same rows, notes and errors. To check that, the system
/// property [#PROPERTY] forces one for files of any size. A file that is not plain is always read by Hypha's readers.
public enum ReadPath {
    /// One of the others, by the file's size and age, the query's columns, and the number of queries so far.
    AUTOMATIC,
    /// Hypha's readers copy many files to one Parquet file.
    COPY,
    /// The same to CSV, as for a table that is too wide for DuckDB's writer.
    WIDE_COPY,
    /// The scan of a plain file writes the query's columns as Parquet.
    EXTRACT,
    /// DuckDB parses a plain file where it is.
    DIRECT,
    /// DuckDB copies a plain file to Parquet, as after several queries.
    DIRECT_COPY;

    public static final String PROPERTY = "hypha.sql.path";

    /// Smaller files are copied together, because each costs a query some milliseconds.
    private static final long SCANNED_BYTES_MIN = 1 << 18;

    /// A copy as Parquet costs about as much as so many queries, and makes all later ones quick.
    private static final int READS_BEFORE_COPY = 3;

    static ReadPath current() {
        String name = System.getProperty(PROPERTY, AUTOMATIC.name());
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("the system property " + PROPERTY + " is one of "
                        + List.of(values()) + ", was '" + name + "'"));
    }

    /// Whether a file is checked for being plain.
    boolean scans(DataFile file) {
        return this == AUTOMATIC ? file.size() >= SCANNED_BYTES_MIN : this != COPY && this != WIDE_COPY;
    }

    /// Whether the first scan writes an extract.
    boolean extracts() {
        return this == AUTOMATIC || this == EXTRACT;
    }

    boolean expectsGrowth(DataFile file) {
        return this == AUTOMATIC && file.mayGrow();
    }

    /// After how many queries a plain file is copied to Parquet.
    int readsBeforeCopy() {
        return switch (this) {
            case AUTOMATIC -> READS_BEFORE_COPY;
            case DIRECT_COPY -> 0;
            default -> Integer.MAX_VALUE;
        };
    }
}
