package dev.hypha.cli.internal.sql;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.sql.FileTable;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/// The options that make local files tables.

final class FileOptions {
    private static final Pattern NAMED = Pattern.compile("(?s)\\s*([^=/\\\\]+?)\\s*=(.*)");

    @Option(
            names = "--file",
            paramLabel = "NAME=PATH",
            description =
                    "A local file, folder or pattern, or s3://bucket/prefix, as a table: Parquet, CSV or JSON Lines; repeat for more. A cluster is then only asked with --peer.")
    private List<String> files = List.of();

    @Option(
            names = "--columns",
            paramLabel = "NAME=COLUMNS",
            description = "The types of a local table, as in sales='zip varchar, amount decimal(12,2)'.")
    private Map<String, String> columns = new HashMap<>();

    @Option(
            names = "--format",
            paramLabel = "NAME=OPTIONS",
            description = "How its files are read, as in sales='encoding=windows-1252 separator=semicolon'.")
    private Map<String, String> formats = new HashMap<>();

    boolean isEmpty() {
        return files.isEmpty();
    }

    /// @throws IllegalArgumentException if an option is wrong
    Collection<FileTable> tables(Surroundings surroundings) {
        Map<String, FileTable> tables = new TreeMap<>();
        for (String each : files) {
            Matcher named = NAMED.matcher(each);
            String typed = named.matches() ? named.group(2) : each;
            Path path = ObjectPath.is(typed)
                    ? ObjectPath.localNames(typed.replaceFirst("/+$", ""))
                    : surroundings.folder().resolve(TypedPath.expand(typed, surroundings.environment()));
            String name = named.matches() ? named.group(1) : nameOf(path);
            FileTable table = ObjectPath.is(typed) ? FileTable.inBucket(name, typed.strip()) : FileTable.of(name, path);
            if (tables.put(table.name(), table) != null) {
                throw new IllegalArgumentException("--file names the table " + table.name()
                        + " twice; give their folder, or a pattern such as 'sales-*.csv'");
            }
        }
        columns.forEach((name, text) -> change(tables, "--columns", name, table -> table.withColumns(text)));
        formats.forEach((name, text) -> change(tables, "--format", name, table -> table.withOptions(text)));
        return tables.values();
    }

    /// `sales-2026.csv` becomes `sales_2026`.
    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName()).replaceFirst("\\..*", "").replaceAll("[^\\p{L}0-9]", "_");
    }

    private static void change(
            Map<String, FileTable> tables, String option, String name, UnaryOperator<FileTable> change) {
        if (tables.computeIfPresent(name.toLowerCase(Locale.ROOT), (_, table) -> change.apply(table)) == null) {
            throw new IllegalArgumentException(option + " begins with the name of a table of --file, one of "
                    + tables.keySet() + ", was '" + name + "'");
        }
    }
}
