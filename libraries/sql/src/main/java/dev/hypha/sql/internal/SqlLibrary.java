package dev.hypha.sql.internal;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Map;

/// The section `sql` of the configuration, its metrics and its functions.
public final class SqlLibrary implements Library {
    public static final String SECTION = "sql";
    public static final String FUNCTIONS = "dev.hypha.sql.";

    static final DeclaredKey TABLES = new DeclaredKey(
            "sql.tables",
            Kind.MAP,
            "",
            "The files of this node as tables: a file, a folder or a pattern for each name.");
    static final DeclaredKey COLUMNS = new DeclaredKey(
            "sql.columns", Kind.MAP, "", "The declared columns of tables of text files, such as 'zip varchar'.");
    static final DeclaredKey FORMATS = new DeclaredKey(
            "sql.formats", Kind.MAP, "", "How the text files of tables are read, such as 'encoding=windows-1252'.");
    static final DeclaredKey SAME_ON_ALL = new DeclaredKey(
            "sql.same-on-all",
            Kind.MAP,
            "",
            "Like sql.tables, for files that are the same on all nodes, so that only one reads them.");
    static final DeclaredKey ENGINES = new DeclaredKey(
            "sql.engines",
            Kind.NUMBER,
            "2",
            "How many own queries run at once, and how many parts of others' queries.");
    static final DeclaredKey MEMORY_BYTES = new DeclaredKey(
            "sql.memory-bytes", Kind.SIZE, "2000000000", "How much memory the process of one query may use.");
    static final DeclaredKey DISK_BYTES = new DeclaredKey(
            "sql.disk-bytes", Kind.SIZE, "20000000000", "How much one query may write to temporary files.");
    static final DeclaredKey FOLDER = new DeclaredKey(
            "sql.folder",
            Kind.PATH,
            "",
            "Where temporary files of queries are; by default a temporary folder on a disk.");

    public static final DeclaredMetric QUERIES = DeclaredMetric.counter(
            "hypha.sql.queries", "{query}", "Queries, and parts of others' queries, that have run on this node.");
    public static final DeclaredMetric PROCESSES =
            DeclaredMetric.gauge("hypha.sql.processes", "{process}", "Child processes that this node has for queries.");
    public static final DeclaredMetric KILLED = DeclaredMetric.counter(
            "hypha.sql.killed",
            "{process}",
            "Child processes that were killed for their memory, a deadline or a cancellation.");

    /// For [java.util.ServiceLoader].
    public SqlLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(TABLES, COLUMNS, FORMATS, SAME_ON_ALL, ENGINES, MEMORY_BYTES, DISK_BYTES, FOLDER);
    }

    @Override
    public Map<String, String> check(Section section) {
        return SqlSettings.check(section);
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(QUERIES, PROCESSES, KILLED);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                inspection("greet").needing(DeclaredFunction.Needs.READ_STATE),
                inspection("scan").needing(DeclaredFunction.Needs.READ_STATE),
                inspection("files"),
                inspection("columns"),
                inspection("prepare"),
                inspection("prepare-query"),
                inspection("prepare-partitions"),
                inspection("read"),
                DeclaredFunction.named(FUNCTIONS + "fragment"));
    }

    private static DeclaredFunction inspection(String name) {
        return DeclaredFunction.named(FUNCTIONS + name).withoutSlot().unlisted();
    }
}
