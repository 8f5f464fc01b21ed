package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ConfigException;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A query ends when it is cancelled or goes beyond its budget, and leaves nothing behind.
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("process")
class BudgetTest {
    /// DuckDB would stop the first when asked, and not the second.
    private static final List<String> ENDLESS = List.of(
            "select count(*) from range(1000000000) a, range(1000000000) b where a.range + b.range = -1",
            "select levenshtein(repeat('a', 1000000), repeat('b', 1000000)) from range(1)");

    @TempDir
    Path folder;

    private static List<ProcessHandle> engines() {
        return Queries.engines(ProcessHandle.current());
    }

    @Test
    void aCancelledQueryEndsWithItsProcess() throws InterruptedException {
        try (Sql.Engine engine = Sql.startEngine(500_000_000)) {
            for (String each : ENDLESS) {
                assertEquals("1", rows(engine.local(), "select 1")); // the start of the child is no part of the query
                Sql sql = engine.local().reporting(_ -> Thread.currentThread().interrupt());
                assertThrows(InterruptedException.class, () -> sql.query(each));
                assertEquals(List.of(), engines());
            }
            assertFails(
                    Kind.TIMED_OUT, engine.local().within(Duration.ofMillis(50)), ENDLESS.getLast(), "more than 0.1 s");
            assertEquals(List.of(), engines());
        }
    }

    @Test
    void aQueryBeyondItsMemoryFailsAndTheNextWorks() throws InterruptedException, IOException {
        try (Sql.Engine engine = Sql.startEngine(300_000_000)) {
            assertFails(
                    Kind.TOO_LARGE,
                    engine.local(),
                    "select length(repeat('x', 2000000000 + range)) from range(4)",
                    "sql.memory-bytes");
            assertFails(
                    Kind.TOO_LARGE, engine.local(), "select list(range) from range(1000000000)", "sql.memory-bytes");
            assertEquals("1", rows(engine.local(), "select 1"));

            ProcessHandle child = engines().getFirst();
            assertEquals("LC_ALL=C.UTF-8\0", Files.readString(Path.of("/proc/" + child.pid() + "/environ")));
            child.destroyForcibly();
            child.onExit().join();
            assertEquals("2", rows(engine.local(), "select 2"));
        }
        assertEquals(List.of(), engines());
    }

    @Test
    void aLocalQueryBeyondItsTemporaryFilesNamesTheLimit() throws InterruptedException {
        try (Sql.Engine engine = Sql.startEngine(OptionalLong.of(300_000_000), OptionalLong.of(2_000_000))) {
            assertFails(
                    Kind.TOO_LARGE,
                    engine.local(),
                    "select count(*) from (select distinct hash(range) from range(100000000))",
                    "more than 2 MB of temporary files",
                    "--disk");
            assertEquals("1", rows(engine.local(), "select 1"));
        }
    }

    @Test
    void aRuntimeHasNoProcessAndNoFolderUntilItsFirstQuery() throws IOException {
        Path config = Files.writeString(
                folder.resolve("node.yaml"),
                "sql: {folder: '" + folder.resolve("sql") + "', disk-bytes: 1000000, memory-bytes: 300000000}");
        try (ClusterRuntime node = ClusterRuntime.builder()
                .config(ClusterConfig.load(config, Map.of()))
                .listen("tcp://127.0.0.1:0")
                .start()) {
            Sql sql = Sql.of(node);
            assertEquals(List.of(), engines());
            assertFalse(Files.exists(folder.resolve("sql")));
            assertFails(
                    Kind.TOO_LARGE,
                    sql,
                    "select count(*) from (select distinct hash(range) from range(100000000))",
                    "sql.disk-bytes");
        }
        try (Stream<Path> left = Files.list(folder.resolve("sql"))) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aWrongSectionStopsTheStart() throws IOException {
        Path config = Files.writeString(folder.resolve("node.yaml"), """
                sql:
                  tables: {tasks: /a, sales: /b, my-table: /c}
                  columns: {sales: "zip string", sale: "a int"}
                  formats: {sales: "separator=;; colour=red"}
                  same-on-all: {Sales: /d}
                  memory-bytes: 1000
                """);
        assertHas(
                assertThrows(ConfigException.class, () -> ClusterConfig.load(config, Map.of()))
                        .getMessage(),
                "Hypha has a table of this name",
                "was 'my-table'",
                "was 'string'",
                "names 'sale'",
                "'colour' is unknown",
                "sql.tables has it too",
                "at least 300000000");
    }
}
