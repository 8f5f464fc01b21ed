package dev.hypha.storage.s3.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.generators.UntidyTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A table has the rows, notes and errors of one small file when it is padded, compressed, split into files,
/// reordered, queried again, spread over nodes, or put into a bucket. Only the places and examples in messages differ.
/// A condition on its partitions chooses rows, and never columns, types or decimal signs.
///
/// `-Dhypha.test.seed=N -Dhypha.sql.tables=1` repeats a table.
@Tag("process")
@Tag("trial")
class TableLawTest {
    private static final int TABLES = Integer.getInteger("hypha.sql.tables", Trial.size(16, 2_000));

    private static final long SEED_WITH_EMPTY_NODE = 244;

    /// The one exception: files that contradict each other keep their own decimal signs.
    private static final String CONTRADICTION = "the files disagree on the decimal sign";

    private static final String FAILURE = "error: ";
    private static final String GUESS = "only those that the query needs";

    @TempDir
    Path folder;

    private final List<String> differences = new ArrayList<>();
    private int contradictions;

    @Test
    void aTableMeansTheSameHoweverItIsStored() throws Exception {
        S3Storage.configure(
                Server.settings("cache-folder", folder.resolve("cache").toString()));
        Map<Long, UntidyTable> tables = new TreeMap<>();
        LongStream.concat(LongStream.range(Trial.SEED, Trial.SEED + TABLES), LongStream.of(SEED_WITH_EMPTY_NODE))
                .forEach(seed -> tables.put(seed, UntidyTable.of(new SplittableRandom(seed))));
        List<ClusterConfig> configs = new ArrayList<>(List.of(config("east", tables), config("west", tables)));
        try (TestCluster cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (name, node) -> {
            if (!name.equals(TestCluster.CLIENT)) {
                node.config(configs.removeFirst());
            }
        })) {
            Sql sql = Sql.of(cluster.client()).strict().waiting(Duration.ofMinutes(1));
            for (Map.Entry<Long, UntidyTable> each : tables.entrySet()) {
                check(sql, each.getKey(), each.getValue());
                checkPartitions(sql, each.getKey(), each.getValue());
            }
        }
        System.out.println(TABLES + " tables, of which " + contradictions + " had files that contradict each other");
        assertEquals(
                0,
                differences.size(),
                () -> String.join("\n", differences.subList(0, Math.min(10, differences.size()))));
        assertTrue(contradictions <= 2 + TABLES / 12, contradictions + " tables were excepted");
    }

    private static boolean isSpread(long seed) {
        return seed % 4 == 0;
    }

    private ClusterConfig config(String node, Map<Long, UntidyTable> tables) throws IOException {
        StringBuilder paths = new StringBuilder();
        StringBuilder columns = new StringBuilder();
        StringBuilder formats = new StringBuilder();
        tables.forEach((seed, table) -> {
            if (isSpread(seed)) {
                String days = "d" + seed;
                paths.append(entry("t" + seed, folder.resolve(seed + "/" + node).toString()))
                        .append(entry(days, folder.resolve(days + "/" + node).toString()));
                columns.append(entry("t" + seed, table.declared())).append(entry(days, declaredOfDays(seed, table)));
                formats.append(entry("t" + seed, table.options())).append(entry(days, table.options()));
            }
        });
        return ClusterConfig.load(
                Files.writeString(
                        folder.resolve(node + ".yaml"),
                        "{cluster: test, sql: {tables: {%s}, columns: {%s}, formats: {%s}}}"
                                .formatted(paths, columns, formats)),
                Map.of());
    }

    private static String entry(String table, String value) {
        return value.isEmpty() ? "" : table + ": '" + value + "', ";
    }

    private void check(Sql sql, long seed, UntidyTable table) throws Exception {
        String name = "t" + seed;
        Function<FileTable, Sql> over =
                files -> sql.with(files.withColumns(table.declared()).withOptions(table.options()));
        SplittableRandom random = new SplittableRandom(-seed);
        String query = "select id, a, b, c" + (random.nextInt(10) == 0 ? ", abs(b) as d" : "") + " from " + name
                + " order by id";
        String expected =
                answer(over.apply(FileTable.of(name, Files.write(folder.resolve(name), table.whole()))), query);

        Path parts = folder.resolve(Long.toString(seed));
        List<Path> nodes =
                List.of(Files.createDirectories(parts.resolve("east")), Files.createDirectories(parts.resolve("west")));
        ObjectPath prefix = Server.newPrefix();
        boolean isInBucket = seed % 4 == 1;
        List<byte[]> files = table.files(random);
        for (int each = 0; each < files.size(); each++) {
            if (isInBucket) {
                Server.store().save(prefix.resolve("part-" + each), files.get(each));
            } else {
                Files.write(nodes.get(each % 2).resolve("part-" + each), files.get(each));
            }
        }
        Sql stored = isSpread(seed)
                ? sql
                : over.apply(isInBucket ? FileTable.inBucket(name, prefix.toString()) : FileTable.of(name, parts));
        // The fourth query reads a copy of a plain file.
        for (int queries = random.nextInt(8) == 0 ? 4 : 1; queries > 0; queries--) {
            String actual = answer(stored, query);
            if (actual.contains(CONTRADICTION) && table.mayContradictItself()) {
                contradictions++;
                return;
            } else if (!actual.equals(expected)) {
                differences.add("seed %d, %s %s:\n%.400s\none file: %s\nstored:   %s"
                        .formatted(
                                seed,
                                table.declared(),
                                table.options(),
                                new String(table.whole(), UTF_8),
                                expected,
                                actual));
                return;
            }
        }
    }

    private static String declaredOfDays(long seed, UntidyTable table) {
        return table.declared().isEmpty() && seed % 3 == 0 ? "a double" : table.declared();
    }

    /// The partitions are a stream's days on one node or on two, or objects of text or of Parquet.
    private void checkPartitions(Sql sql, long seed, UntidyTable table) throws Exception {
        String name = "d" + seed;
        Path days = folder.resolve(name);
        ObjectPath prefix = Server.newPrefix();
        boolean isInBucket = seed % 2 == 1;
        SplittableRandom random = new SplittableRandom(~seed);
        List<byte[]> files = table.partitions(random);
        for (int each = 0; each < files.size(); each++) {
            String file = "day=%1$s/out.0.%1$s-T000000000.part0".formatted("2026-03-0" + (each + 1));
            if (isInBucket) {
                Server.store().save(prefix.resolve(file), seed % 4 == 1 ? files.get(each) : parquet(random));
            } else {
                Path path = days.resolve(isSpread(seed) && each == 1 ? "west" : "east")
                        .resolve(file);
                Files.createDirectories(path.getParent());
                Files.write(path, files.get(each));
            }
        }
        FileTable stored = (isInBucket ? FileTable.inBucket(name, prefix.toString()) : FileTable.of(name, days))
                .withColumns(declaredOfDays(seed, table));
        Sql byDefault = isSpread(seed) ? sql : sql.with(stored.withOptions(table.options()));
        Sql unpruned = sql.with(stored.withOptions(table.options() + " prune=no"));
        for (String items : List.of("a", "user", "*")) {
            String query = "select %s from %s where day = '2026-03-02' order by %s"
                    .formatted(items, name, items.equals("*") ? "all" : "1");
            String actual = result(byDefault, query, isSpread(seed));
            String expected = result(unpruned, query, isSpread(seed));
            // Where all partitions give an error, some may give an answer that says so.
            if (expected.startsWith(FAILURE)
                    ? !actual.startsWith(FAILURE) && !actual.contains(GUESS)
                    : !actual.equals(expected)) {
                differences.add(
                        "seed %d, %s:\nprune=no:   %s\nby default: %s".formatted(seed, query, expected, actual));
            }
        }
    }

    /// Returns the columns and rows with any note on a guess, or the error.
    ///
    /// @param isSpread whether the order of the columns depends on which node has which files
    private static String result(Sql sql, String query, boolean isSpread) throws InterruptedException {
        try {
            SqlResult result = sql.query(isSpread ? query.replace("*", "a, b, day") : query);
            return result.columns() + " " + result.rows() + " "
                    + result.report().notes().stream()
                            .filter(note -> note.contains(GUESS))
                            .toList();
        } catch (SqlException e) {
            return FAILURE + e.getMessage();
        }
    }

    private byte[] parquet(SplittableRandom random) throws Exception {
        List<String> values = List.of("7", "7", "5000000000", "1.5", "'1.10'", "{'ms': 9}");
        Path file = folder.resolve("partition.parquet");
        try (var duck = DriverManager.getConnection("jdbc:duckdb:");
                var statement = duck.createStatement()) {
            statement.execute("COPY (SELECT %s AS a, 'x' AS %s) TO '%s'"
                    .formatted(values.get(random.nextInt(values.size())), random.nextInt(3) == 0 ? "user" : "c", file));
        }
        return Files.readAllBytes(file);
    }

    private String answer(Sql sql, String query) throws InterruptedException {
        try {
            SqlResult result = sql.query(query);
            return result.report().notes().stream()
                            .map(this::withoutExamples)
                            .sorted()
                            .toList() + " " + result.columns() + " " + result.rows();
        } catch (SqlException e) {
            assertTrue(e.kind() == SqlException.Kind.FILE || e.getMessage().contains("abs("), e::getMessage);
            return withoutExamples(e.getMessage());
        }
    }

    private String withoutExamples(String message) {
        return message.replaceAll(" ?on node [\\w-]+:?", "")
                .replaceAll(
                        "(?<!\\S)(s3://|\\S*"
                                + Pattern.quote(folder.getFileName().toString()) + ")[^\\s;,]*",
                        "FILE")
                .replaceAll("line \\d+", "LINE")
                .replaceAll("(has|:) '[^']*'", "$1 VALUE")
                .replaceAll("(read as|for|or) -?\\d[\\d.]*", "$1 NUMBER")
                .strip();
    }
}
