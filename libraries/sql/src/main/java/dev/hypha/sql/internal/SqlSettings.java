package dev.hypha.sql.internal;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.Section;
import dev.hypha.sql.FileTable;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The checked values of the section `sql`.
///
/// @param tables by name
/// @param sameOnAll names of tables
public record SqlSettings(
        Map<String, FileTable> tables,
        Set<String> sameOnAll,
        int engines,
        long memoryBytes,
        long diskBytes,
        Path folder) {
    /// A JVM with DuckDB takes about 100 MB before its first row.
    public static final long MEMORY_BYTES_MIN = 300_000_000;

    private static final int ENGINES_MAX = 64;

    /// Reads checked values.
    ///
    /// @param values by whole keys; others have their defaults
    public static SqlSettings of(Map<String, String> values) {
        Map<String, FileTable> tables = new TreeMap<>();
        Map<String, String> columns = entries(values, SqlLibrary.COLUMNS);
        Map<String, String> formats = entries(values, SqlLibrary.FORMATS);
        paths(values)
                .forEach((name, path) -> tables.put(
                        name,
                        new FileTable(name, path, List.of(), Map.of())
                                .withColumns(columns.getOrDefault(name, ""))
                                .withOptions(formats.getOrDefault(name, ""))));
        return new SqlSettings(
                tables,
                entries(values, SqlLibrary.SAME_ON_ALL).keySet(),
                (int) number(values, SqlLibrary.ENGINES),
                memoryBytes(values),
                number(values, SqlLibrary.DISK_BYTES),
                LocalDisk.folder(values, SqlLibrary.FOLDER));
    }

    /// The default is too much for a small machine or container.
    private static long memoryBytes(Map<String, String> values) {
        long bytes = number(values, SqlLibrary.MEMORY_BYTES);
        return Long.toString(bytes).equals(SqlLibrary.MEMORY_BYTES.defaultText())
                        && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? Math.clamp(system.getTotalMemorySize() / 3, MEMORY_BYTES_MIN, bytes)
                : bytes;
    }

    /// The defaults, with other budgets.
    public static SqlSettings withBudgets(OptionalLong memoryBytes, OptionalLong diskBytes) {
        Map<String, String> values = new TreeMap<>();
        memoryBytes.ifPresent(bytes ->
                values.put(SqlLibrary.MEMORY_BYTES.text(), atLeast(MEMORY_BYTES_MIN, "bytes of memory", bytes)));
        diskBytes.ifPresent(
                bytes -> values.put(SqlLibrary.DISK_BYTES.text(), atLeast(1, "byte for temporary files", bytes)));
        return of(values);
    }

    private static String atLeast(long least, String what, long bytes) {
        if (bytes < least) {
            throw new IllegalArgumentException("a query needs at least " + least + " " + what + ", was " + bytes);
        }
        return Long.toString(bytes);
    }

    static Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        if (number(values, SqlLibrary.ENGINES) < 1 || number(values, SqlLibrary.ENGINES) > ENGINES_MAX) {
            section.refuseValue(SqlLibrary.ENGINES, "from 1 to " + ENGINES_MAX);
        }
        if (number(values, SqlLibrary.MEMORY_BYTES) < MEMORY_BYTES_MIN) {
            section.refuseValue(SqlLibrary.MEMORY_BYTES, "at least " + MEMORY_BYTES_MIN);
        }
        if (number(values, SqlLibrary.DISK_BYTES) < 1) {
            section.refuseValue(SqlLibrary.DISK_BYTES, "at least 1");
        }
        Map<String, String> paths = paths(values);
        Set<String> seen = new HashSet<>();
        for (DeclaredKey key : List.of(SqlLibrary.TABLES, SqlLibrary.SAME_ON_ALL)) {
            entries(values, key)
                    .forEach((name, path) -> check(section, key, name, () -> {
                        if (StateTables.ofClassPath().find(name).isPresent() || StateTables.CATALOGUE.contains(name)) {
                            throw new IllegalArgumentException("Hypha has a table of this name; choose another");
                        } else if (!seen.add(name)) {
                            throw new IllegalArgumentException("sql.tables has it too; keep one of the two");
                        }
                        return new FileTable(name, path, List.of(), Map.of());
                    }));
        }
        FileTable any = FileTable.of("any", Path.of("any"));
        entries(values, SqlLibrary.COLUMNS)
                .forEach((name, text) -> check(section, SqlLibrary.COLUMNS, name, () -> any.withColumns(text)));
        entries(values, SqlLibrary.FORMATS)
                .forEach((name, text) -> check(section, SqlLibrary.FORMATS, name, () -> any.withOptions(text)));
        requireTables(
                section, SqlLibrary.COLUMNS, entries(values, SqlLibrary.COLUMNS).keySet(), paths.keySet());
        requireTables(
                section, SqlLibrary.FORMATS, entries(values, SqlLibrary.FORMATS).keySet(), paths.keySet());
        return values;
    }

    private static void check(Section section, DeclaredKey key, String name, Supplier<FileTable> creation) {
        try {
            FileTable unusedTable = creation.get();
        } catch (IllegalArgumentException e) {
            section.refuse(key, "is wrong for '" + name + "': " + e.getMessage());
        }
    }

    private static void requireTables(Section section, DeclaredKey key, Set<String> named, Set<String> tables) {
        named.stream()
                .filter(name -> !tables.contains(name))
                .forEach(name -> section.refuse(key, "names '" + name + "', but the tables are " + tables));
    }

    private static Map<String, String> paths(Map<String, String> values) {
        Map<String, String> paths = entries(values, SqlLibrary.TABLES);
        paths.putAll(entries(values, SqlLibrary.SAME_ON_ALL));
        return paths;
    }

    private static Map<String, String> entries(Map<String, String> values, DeclaredKey key) {
        Map<String, String> entries = new TreeMap<>();
        values.forEach((path, value) ->
                key.nameIn(path).ifPresent(name -> entries.put(name.toLowerCase(Locale.ROOT), value)));
        return entries;
    }

    private static long number(Map<String, String> values, DeclaredKey key) {
        return Long.parseLong(values.getOrDefault(key.text(), key.defaultText()));
    }
}
