package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.graph.JobSpec.Schema;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.internal.edges.SourceWarnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files of edges as people save them, read as a job's `source: {type: edges, ...}` reads them.
class TextEdgesTest {
    private static final Schema WEIGHTED = new Schema(true, true);
    private static final List<String> THREE = List.of("1-2", "2-3", "4-5");

    @TempDir
    private Path folder;

    private Path file(byte... bytes) throws IOException {
        return Files.write(folder.resolve("edges.txt"), bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private List<String> read(byte[] bytes, Schema schema, Map<String, String> options) throws IOException {
        Map<String, String> all = new HashMap<>(options);
        all.put("type", "edges");
        all.put("path", file(bytes).toString());
        List<String> edges = new ArrayList<>();
        GraphSource source = Sources.of(all, schema);
        assertSharedReadingIsTheSame(source);
        source.scanEdges((from, to, weight) -> edges.add(from + "-" + to + (schema.weighted() ? " " + weight : "")));
        return edges;
    }

    /// The workers of a job divide a file between them, while each of a session reads all of it.
    private static void assertSharedReadingIsTheSame(GraphSource source) {
        PageRank program = new PageRank(0.85, 1);
        assertEquals(
                ranksOrRefusal(GraphSession.of(source, 2, Partitioner.hash())
                        .job(program)
                        .partitions(2)),
                ranksOrRefusal(GraphJob.of(source, program).workers(2).partitions(2)));
    }

    private static Object ranksOrRefusal(GraphJob job) {
        try {
            return GraphalyticsTest.run(job);
        } catch (GraphException e) {
            return e.getMessage();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private List<String> read(String text, Schema schema, Map<String, String> options) throws IOException {
        return read(utf8(text), schema, options);
    }

    private List<String> read(String text) throws IOException {
        return read(text, Schema.PLAIN, Map.of());
    }

    private String refusal(String text, Schema schema, Map<String, String> options) {
        GraphException refusal = assertThrows(GraphException.class, () -> read(text, schema, options));
        String message = String.valueOf(refusal.getMessage());
        assertTrue(message.matches("(?s)HYP-GRAPH-00[12] .*"), message);
        return message;
    }

    private void assertRefused(String text, Schema schema, String... parts) {
        String message = refusal(text, schema, Map.of());
        for (String part : parts) {
            assertTrue(message.contains(part), () -> "no '" + part + "' in: " + message);
        }
    }

    /// The warnings about the file that was read last.
    private List<String> warnings(Schema schema, Map<String, String> options) {
        Map<String, String> all = new HashMap<>(options);
        all.putAll(Map.of("type", "edges", "path", folder.resolve("edges.txt").toString()));
        return SourceWarnings.of(Sources.of(all, schema));
    }

    private void assertWarned(Schema schema, String... parts) {
        List<String> warnings = warnings(schema, Map.of());
        assertEquals(1, warnings.size(), warnings::toString);
        for (String part : parts) {
            assertTrue(warnings.getFirst().contains(part), warnings::toString);
        }
    }

    @Test
    void encodingsAndLineEndsMakeNoDifference() throws IOException {
        String text = "1 2\n2 3\n4 5\n";
        assertEquals(THREE, read(text.replace("\n", "\r")));
        assertEquals(THREE, read(text.replace("\n", "\r\n")));
        assertEquals(THREE, read("\uFEFF" + text));
        for (Charset each : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE, StandardCharsets.UTF_32LE)) {
            assertEquals(THREE, read(text.getBytes(each), Schema.PLAIN, Map.of()));
            assertEquals(THREE, read(("\uFEFF" + text).getBytes(each), Schema.PLAIN, Map.of()));
        }
        byte[] western = "1 2\n# Haÿ\n2 3\n4 5".getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(THREE, read(western, Schema.PLAIN, Map.of()));
    }

    @Test
    void packedFilesNeedNoEnding() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        for (String each : List.of("1 2\n", "2 3\n4 5\n")) {
            try (OutputStream out = new GZIPOutputStream(packed)) {
                out.write(utf8(each));
            }
        }
        assertEquals(THREE, read(packed.toByteArray(), Schema.PLAIN, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"Source\";\"Target\"\n\"1\";\"2\"\n\"2\";\"3\"\n\"4\";\"5\"\n",
                "Target,Source\n2,1\n3,2\n5,4\n",
                "My graph\n\nId,from,to\na,1,2\nb,2,3\nc,4,5\n",
                "Source,Target,Type,Id,Label,timeset,Weight\n1,2,Directed,0,,,1.0\n2,3,Directed,1,,,1.0\n4,5,Directed,2,,,1.0\n",
                ",source,target\n0,1.0,2.0\n1,2.0,3.0\n2,4.0,5.0\n",
                "user;item\n1;2;\n2;3;\n4;5;\n;;\n",
                "# a comment\n1 2 # another\n\n% and another\n 2 , 3 \n4|5",
                "1\t\t2\n2\t\t3\n4\t\t5\n",
                "1,\t2\n2,\t3\n4,\t5\n"
            })
    void headersQuotesAndSeparatorsAreUnderstood(String text) throws IOException {
        assertEquals(THREE, read(text));
        assertEquals(List.of(), warnings(Schema.PLAIN, Map.of()));
    }

    @Test
    void columnsAreChosenByNumberOrName() throws IOException {
        String text = "when,who,whom,how much\n9,1,2,0.5\n8,2,3,1.5\n7,4,5,2\n";
        assertEquals(THREE, read(text, Schema.PLAIN, Map.of("columns", "2,3")));
        assertEquals(THREE, read(text, Schema.PLAIN, Map.of("columns", "who, WHOM")));
        List<String> weighted = List.of("1-2 0.5", "2-3 1.5", "4-5 2.0");
        assertEquals(weighted, read(text, WEIGHTED, Map.of("columns", "who,whom,how much")));
        assertEquals(weighted, read(text, WEIGHTED, Map.of("columns", "2,3,4", "skip", "1")));
        assertEquals(
                THREE,
                read("1 2 1082040961\n2 3 1082155839\n4 5 1082414391\n", Schema.PLAIN, Map.of("columns", "1,2")));
        String message = refusal(text, Schema.PLAIN, Map.of("columns", "who,where"));
        assertTrue(message.contains("'where'") && message.contains("how much"), message);
    }

    @Test
    void weightsMayHaveADecimalComma() throws IOException {
        List<String> edges = List.of("1-2 0.5", "2-3 1.5");
        assertEquals(edges, read("1\t2\t0,5\n2\t3\t1,5\n", WEIGHTED, Map.of()));
        assertEquals(edges, read("1;2;0,5\n2;3;1,5\n", WEIGHTED, Map.of()));
        assertEquals(edges, read("1 2 0,5\n2 3 1,5\n", WEIGHTED, Map.of()));
        assertEquals(List.of("1-2 0.0", "2-3 1.0"), read("1,2,0,5\n2,3,1,5\n", WEIGHTED, Map.of()));
        assertWarned(WEIGHTED, "'1,2,0,5'", "decimals of the weight");
        assertRefused("1\t2\t1,234\n", WEIGHTED, "line 1 of ", "'1,234'", "'decimal'");
    }

    @Test
    void nothingIsLeftOutOrMovesUp() {
        assertRefused("1,2,7\n3,,8\n4,5,9\n", WEIGHTED, "line 2 of ", "column 2 is empty", "'3,,8'");
        assertRefused("1\t2\t0.5\t100\n2\t3\t\t101\n", WEIGHTED, "line 2 of ", "column 3 is empty");
        assertRefused("1,2,,100\n2,3,,101\n", WEIGHTED, "line 1 of ", "column 3 is empty");
        assertRefused("3,,8\n1,2,7\n", WEIGHTED, "line 1 of ", "column 2 is empty");
        assertRefused("3,,8\n1,2,7\n", Schema.PLAIN, "line 2 of ", "column 2 is filled");
        assertRefused("1,2,7\n3,,8\n", Schema.PLAIN, "line 2 of ", "column 2 is empty");
        assertRefused("when,who,whom\n9,1,2\n", Schema.PLAIN, "line 2 of ", "source.columns");
        assertRefused("1 000 000;2\n", Schema.PLAIN, "line 1 of ", "'1 000 000'");
        assertRefused("1,000\t2\n", Schema.PLAIN, "line 1 of ", "'1,000'");
        assertRefused("1 2 3\n4 5\n", Schema.PLAIN, "line 2 of ", "2 columns", "line 1 has 3");
        assertRefused("1\t2\t0.5\n2\t3\t\n", WEIGHTED, "line 2 of ", "column 3 is empty");
        assertRefused(
                "1 2\n2 3 1082040961\n",
                Schema.PLAIN,
                "line 2 of ",
                "line 1 has 2",
                "times",
                "source.columns to 1,2",
                "graph.weighted");
        assertRefused("from to\n1 10 20\n", Schema.PLAIN, "line 2 of ", "[from, to]", "source.columns");
        assertRefused("1 2\n2\n", Schema.PLAIN, "line 2 of ", "column 2 is empty", "'2'");
        assertRefused("1 2\nx 3\n", Schema.PLAIN, "line 2 of ", "'x'");
        assertRefused("user,from\n1,2\n", Schema.PLAIN, "[user, from]", "source.columns");
        assertRefused("Source,Target\n1,2\n1,2,3\n", Schema.PLAIN, "line 3 of ");
        assertRefused(
                "Source,Target,Type\n1,2,Undirected\n", Schema.PLAIN, "line 2 of ", "set graph.directed to false");
        assertRefused("Source,Target,Length\n1,2,3\n", WEIGHTED, "Length", "weight", "source.columns");
    }

    @Test
    void linesMayHaveAllNeighbours() throws IOException {
        String text = "1 2 3 4\n5 6 7\n8\n";
        assertRefused(text, Schema.PLAIN, "line 2 of ", "'5 6 7'", "source.adjacency");
        assertEquals(
                List.of("1-1", "1-2", "1-3", "1-4", "5-5", "5-6", "5-7", "8-8"),
                read(text, Schema.PLAIN, Map.of("adjacency", "true")));
        assertTrue(refusal(text, WEIGHTED, Map.of("adjacency", "true")).contains("graph.weighted"));
    }

    @Test
    void theExportOfAnEmptyTableHasNoEdges() throws IOException {
        assertEquals(List.of(), read("source,target,weight,label\n"));
        assertWarned(Schema.PLAIN, "has no edges", "names of columns");
        assertEquals(List.of(), read("Calls\r\nFrom;To;Weight", WEIGHTED, Map.of()));
        assertEquals(List.of(), read("caller,callee,at\n", Schema.PLAIN, Map.of("columns", "caller,callee")));
        assertRefused("Access denied\n", Schema.PLAIN, "line 1 of ", "has no numbers", "is it the right file?");
        assertRefused("Calls\t\n1\t2\n", Schema.PLAIN, "line 1 of ", "source.skip");
    }

    @Test
    void zeroBytesInLabelsDoNotMakeAFileWide() throws IOException {
        for (String label : List.of("a\0b", "aa\0b", "a\0", "ä\0\0")) {
            assertEquals(THREE, read("1,2," + label + "\n2,3,road\n4,5,rail\n"), label);
        }
        assertRefused("1,2,road\n2,3\0,rail\n", Schema.PLAIN, "line 2 of ", "'3\\u0000'");
        String fewZeros = "1,2," + "上海北京".repeat(20) + "\n";
        for (Charset each : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(List.of("1-2"), read(fewZeros.getBytes(each), Schema.PLAIN, Map.of()));
        }
    }

    @Test
    void aFileWithoutEdgesIsAnEmptyGraph() throws IOException, InterruptedException {
        assertEquals(List.of(), read(""));
        assertWarned(Schema.PLAIN, "has no edges: it is empty");
        assertEquals(List.of(), read("# one\n\n"));
        assertWarned(Schema.PLAIN, "has no edges: its 2 lines");
        GraphJob job = GraphJob.of(EdgeListSource.of(file()), new PageRank(0.85, 3));
        assertEquals(0, job.workers(2).run().vertices());
        Path vertices = Files.writeString(folder.resolve("vertices"), "Id;Label\n1;a\n2;b\n");
        assertEquals(List.of(), read("", Schema.PLAIN, Map.of("vertices", vertices.toString())));
    }

    @Test
    void verticesMayHaveOtherColumns() throws IOException {
        Path edges = Files.writeString(folder.resolve("e"), "1 2\n");
        Path vertices = folder.resolve("v");
        Map<String, String> plain = Map.of("type", "edges", "path", edges.toString(), "vertices", vertices.toString());
        Map<String, String> told = new HashMap<>(plain);
        told.put("vertex-column", "2");
        List<Long> ids = new ArrayList<>();
        Files.writeString(vertices, "Label,Id\na,7\nb,8\n");
        Sources.of(plain, Schema.PLAIN).scanVertices(ids::add);
        Files.writeString(vertices, "a,9\nb,10\n");
        Sources.of(told, Schema.PLAIN).scanVertices(ids::add);
        assertEquals(List.of(7L, 8L, 9L, 10L), ids);
        GraphSource unclear = Sources.of(plain, Schema.PLAIN);
        String message = assertThrows(GraphException.class, () -> unclear.scanVertices(ids::add))
                .getMessage();
        assertTrue(message.contains("'a,9'") && message.contains("source.vertex-column"), message);
    }

    @Test
    void matricesAreGraphs() throws IOException {
        String banner = "%%MatrixMarket matrix coordinate ";
        List<String> vertices = List.of("1-1", "2-2", "3-3");
        List<String> general = new ArrayList<>(vertices);
        general.addAll(List.of("1-2", "3-1"));
        assertEquals(general, read(banner + "pattern general\n% by hand\n3 3 2\n1 2\n3 1\n"));
        assertEquals(general, read(banner + "real general\n3 3 2\n1 2 0.5\n3 1 -7\n"));
        List<String> symmetric = new ArrayList<>(vertices);
        symmetric.addAll(List.of("2-1", "1-2", "3-3"));
        assertEquals(symmetric, read(banner + "integer symmetric\n3 3 2\n2 1 5\n3 3 1\n"));
        assertEquals(
                List.of("1-1 1.0", "2-2 1.0", "2-1 0.5"),
                read(banner + "real symmetric\n2 2 1\n2 1 5e-1\n", new Schema(false, true), Map.of()));
        assertRefused(banner + "pattern general\n3 9 2\n1 4\n2 5\n", Schema.PLAIN, "Matrix Market", "source.columns");
        assertRefused(banner + "complex general\n1 1 0\n", Schema.PLAIN, "Matrix Market", "complex");
        assertRefused("%%MatrixMarket matrix array real general\n1 1\n5\n", Schema.PLAIN, "Matrix Market", "array");
        assertRefused(banner + "pattern general\n3 3 2\n1 2\n", Schema.PLAIN, "1 entries", "says that it has 2");
        assertRefused(banner + "pattern general\n3 3 1\n1 4\n", Schema.PLAIN, "line 3 of", "from 1 to 3, was 4");
        assertRefused(banner + "pattern general\n3 3 1\n1 2\n", WEIGHTED, "no weights", "graph.weighted");
    }

    @Test
    void graphalyticsFilesMayHaveWeightsThatAreNotRead() throws IOException {
        Files.writeString(folder.resolve("g.v"), "1\n2\n");
        Files.writeString(folder.resolve("g.e"), "1 2 0.5\n");
        List<String> edges = new ArrayList<>();
        Sources.of(Map.of("type", "graphalytics", "path", folder.resolve("g").toString()), Schema.PLAIN)
                .scanEdges((from, to, weight) -> edges.add(from + "-" + to + " " + weight));
        assertEquals(List.of("1-2 1.0"), edges);
    }

    @Test
    void optionsThatMakeNoSenseAreNamed() throws IOException {
        Map<String, String> wrong = Map.of(
                "columns",
                "0,1",
                "separator",
                "and",
                "encoding",
                "western",
                "skip",
                "-1",
                "decimal",
                "dots",
                "header",
                "2");
        for (Map.Entry<String, String> each : wrong.entrySet()) {
            String message = refusal("1 2\n", Schema.PLAIN, Map.ofEntries(each));
            assertTrue(message.contains(each.getKey()) && message.contains("'" + each.getValue() + "'"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 2 1082040961\n2 3 1082155839 # late\n4 5 1082414391\n",
                "1,2,\n2,3,rail\n4,5,\n",
                "1\t2\tNew York\n2\t3\tRome\n4\t5\tOslo\n",
                "1 2 bus\n2 3 rail,bus\n4 5 bus\n",
                "1 2 {'w': 1, 'c': 2}\n2 3 {'w': 1, 'c': 2}\n4 5 {'w': 1, 'c': 2}\n",
                "1,2,by\trail\n2,3,bus\n4,5,bus\n",
                "1,,2\n2,,3\n4,,5\n",
                ",1,2\n,2,3\n,4,5\n"
            })
    void rowsOfOneFormAreReadByTheirFirstColumnsWithAWarning(String text) throws IOException {
        assertEquals(THREE, read(text));
        assertWarned(Schema.PLAIN, "HYP-GRAPH-010 ", "edges.txt has ", "only columns ");
    }

    @Test
    void namingTheColumnsEndsTheWarning() throws IOException {
        assertEquals(List.of("1-2 0.5"), read("1 2 0.5 100\n", WEIGHTED, Map.of()));
        assertWarned(WEIGHTED, "4 columns", "source.columns to 1,2,3");
        assertEquals(List.of(), warnings(WEIGHTED, Map.of("columns", "1,2,3")));
    }

    @Test
    void graphalyticsFilesMayHaveLabelsAndTimes() throws IOException {
        Files.writeString(folder.resolve("g.v"), "1 Ann\n2 Bob\n");
        Files.writeString(folder.resolve("g.e"), "1 2 0.5 100\n");
        GraphSource source = EdgeListSource.graphalytics(folder.resolve("g"), true, true);
        List<Object> read = new ArrayList<>();
        source.scanVertices(read::add);
        source.scanEdges((from, to, weight) -> read.add(from + "-" + to + " " + weight));
        assertEquals(List.of(1L, 2L, "1-2 0.5"), read);
        List<String> warnings = SourceWarnings.of(source);
        assertEquals(2, warnings.size());
        assertTrue(warnings.getLast().contains("g.v has 2 columns, and only column 1 is read"), warnings::toString);

        Files.writeString(folder.resolve("g.v"), "1 Ann\n2\n");
        assertThrows(GraphException.class, () -> source.scanVertices(read::add));
    }

    @Test
    void aCommentThatMayBeARowIsNamed() throws IOException {
        assertEquals(1, read("order,source,target\n16,1,2\n#17,2,3\n").size());
        assertWarned(Schema.PLAIN, "line 3", "left out as comments");
    }
}
