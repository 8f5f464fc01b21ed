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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
///
/// `-Dhypha.test.seed=N -Dhypha.sql.tables=1` repeats a table.
@Tag("process")
@Tag("trial")
class TableLawTest {
    private static final int TABLES = Integer.getInteger("hypha.sql.tables", Trial.size(16, 2_000));

    private static final long SEED_WITH_EMPTY_NODE = 244;

    /// The one exception: files that contradict each other keep their own decimal signs.
    private static final String CONTRADICTION = "the files disagree on the decimal sign";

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
                paths.append(entry(seed, folder.resolve(seed + "/" + node).toString()));
                columns.append(entry(seed, table.declared()));
                formats.append(entry(seed, table.options()));
            }
        });
        return ClusterConfig.load(
                Files.writeString(
                        folder.resolve(node + ".yaml"),
                        "{cluster: test, sql: {tables: {%s}, columns: {%s}, formats: {%s}}}"
                                .formatted(paths, columns, formats)),
                Map.of());
    }

    private static String entry(long seed, String value) {
        return value.isEmpty() ? "" : "t" + seed + ": '" + value + "', ";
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
