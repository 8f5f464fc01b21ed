package dev.hypha.cli.internal.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cli.Terminal;
import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `hypha sql`.
@Timeout(120)
@Tag("process")
class SqlCommandTest {
    @TempDir
    Path folder;

    private Said sql(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new Terminal(folder)
                .run(Stream.concat(Stream.of("sql"), Stream.of(words)).toArray(String[]::new), out, err);
        return new Said(code, out.toString(), err.toString());
    }

    @Test
    void aFileOfQueriesStopsAtTheFirstWrongOneWithItsLine() throws IOException {
        Files.writeString(folder.resolve("sales-2026.csv"), "zip;amount\n0870;1,5\n");
        Path queries = Files.writeString(
                folder.resolve("q.sql"),
                "from sales_2026; -- no ; here\r\nselect ';' as s;\r\nselect amout from sales_2026; select 4",
                StandardCharsets.UTF_16);
        Said said = sql(
                "--memory=1.5GB",
                "--disk=1.5GB",
                "--file",
                "sales-2026.csv",
                "--columns",
                "sales_2026=amount decimal(5,2)",
                "-f",
                queries.toString(),
                "-o",
                "CSV");
        assertEquals("zip,amount\n\"0870\",1.50\ns\n\";\"\n", said.out());
        assertTrue(said.err().contains("line 3: select amout") && said.err().contains("\"amount\""), said.err());
        assertEquals(1, said.code());
    }

    @Test
    void aClusterIsQueriedWithTheTablesOfAllLibraries() throws IOException {
        try (ClusterRuntime node = ClusterRuntime.builder()
                .node("solo")
                .listen("tcp://127.0.0.1:0")
                .coordination(Map.of("algorithm", "single", "members", "solo"))
                .start()) {
            String counts = Stream.of(
                            "jobs", "streams", "checkpoints", "plans", "units", "shared_values", "locks", "registers")
                    .map(table -> "(select count(*) from " + table + ") >= 0 as " + table)
                    .collect(Collectors.joining(", "));
            Said said = sql(
                    "--peer",
                    node.endpoint().orElseThrow().toString(),
                    "--strict",
                    "--explain",
                    "--answer-timeout",
                    "1m",
                    "-o",
                    "json",
                    "--param",
                    "solo",
                    "select name, 9007199254740993 as id, 1 as id, " + counts + " from nodes where name = ?");
            assertEquals(0, said.code(), said.err());
            JsonNode json = new ObjectMapper().readTree(said.out());
            assertTrue(
                    json.at("/rows/0")
                            .toString()
                            .startsWith("{\"name\":\"solo\",\"id\":\"9007199254740993\",\"id_2\":1,"),
                    said.out());
            assertTrue(
                    json.get("complete").asBoolean()
                            && said.err().contains("read nodes (name) where name one of [solo]"),
                    said.err());
        }
    }

    @Test
    void csvKeepsNullApartFromAnEmptyTextAndTextsFromFormulas() {
        List<Object> row = Arrays.asList(null, "", "0870", "=1+1", -1L, " a\"b");
        Map.of("csv", ",\"\",\"0870\",'=1+1,-1,\" a\"\"b\"\n", "raw-csv", ",\"\",\"0870\",=1+1,-1,\" a\"\"b\"\n")
                .forEach((format, expected) -> {
                    StringWriter out = new StringWriter();
                    ResultWriter.format(format, new PrintWriter(out)).get().accept(row);
                    assertEquals(expected, out.toString());
                });
    }

    @Test
    void semicolonsInQuotesAndCommentsDivideNothing() {
        for (String each : List.of(
                "select 'a;''b'",
                "select \"a;\"",
                "select /* ; */ 1",
                "select $x$;$$;$x$",
                "select e'\\';'",
                "select $1 -- ;\n")) {
            assertEquals(List.of(each), Statements.split(each + "; -- the end").all());
        }
        assertEquals(new Statements(List.of("a\n"), Optional.of("\n 'b;")), Statements.split("a\n;; 'b;"));
    }
}
