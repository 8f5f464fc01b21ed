package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `java` blocks in documents and doc comments compile with the current code.
///
/// An example with imports is a whole file. Other examples can use every public package, and the names in
/// `src/test/programs/examples`. Three dots represent omitted code: on a separate line, or as the body `{ ... }`.
@Tag("large")
class ExamplesTest {
    private static final Path ROOT = Checkout.root();
    private static final Path SURROUNDINGS = Path.of("src", "test", "programs", "examples", "Surroundings.java");
    private static final String IMPORTS = Stream.concat(
                    Stream.of(
                                    "dev.hypha",
                                    "dev.hypha.Outcome",
                                    "dev.hypha.alerts.console",
                                    "dev.hypha.alerts.detect",
                                    "dev.hypha.annotations",
                                    "dev.hypha.blobs",
                                    "dev.hypha.checkpoint",
                                    "dev.hypha.cluster",
                                    "dev.hypha.codec",
                                    "dev.hypha.coordination",
                                    "dev.hypha.core",
                                    "dev.hypha.discovery",
                                    "dev.hypha.durable",
                                    "dev.hypha.graph",
                                    "dev.hypha.graph.JobSpec",
                                    "dev.hypha.graph.algorithms",
                                    "dev.hypha.graph.sql",
                                    "dev.hypha.ledger",
                                    "dev.hypha.ledger.host",
                                    "dev.hypha.local",
                                    "dev.hypha.observability",
                                    "dev.hypha.observability.micrometer",
                                    "dev.hypha.observability.prometheus",
                                    "dev.hypha.pipeline",
                                    "dev.hypha.processes",
                                    "dev.hypha.rollout",
                                    "dev.hypha.rollout.spi",
                                    "dev.hypha.security",
                                    "dev.hypha.security.authority",
                                    "dev.hypha.security.join",
                                    "dev.hypha.security.pem",
                                    "dev.hypha.security.policy",
                                    "dev.hypha.security.tls",
                                    "dev.hypha.spi",
                                    "dev.hypha.sql",
                                    "dev.hypha.sql.spi",
                                    "dev.hypha.testkit",
                                    "dev.hypha.testkit.cluster",
                                    "dev.hypha.testkit.simulation",
                                    "dev.hypha.text",
                                    "dev.hypha.transport",
                                    "dev.hypha.units",
                                    "dev.hypha.wasm",
                                    "java.io",
                                    "java.net",
                                    "java.nio.file",
                                    "java.time",
                                    "java.util",
                                    "java.util.function",
                                    "java.util.random",
                                    "java.util.stream")
                            .map("import %s.*;"::formatted),
                    Stream.of(
                            "import java.lang.foreign.MemorySegment;",
                            "import java.security.SecureRandom;",
                            "import dev.hypha.console.Console;",
                            "import dev.hypha.console.spi.Route;",
                            "import java.util.concurrent.atomic.AtomicLong;",
                            "import static org.junit.jupiter.api.Assertions.*;"))
            .collect(Collectors.joining(" ", "package examples; ", ""));

    /// Streams share some names with graphs, such as `FileSink`. Each of their examples has its own package, because
    /// several declare the same event.
    private static final String STREAM_IMPORTS = Stream.of(
                    "examples.streams",
                    "dev.hypha.checkpoint",
                    "dev.hypha.sql",
                    "dev.hypha.storage.s3",
                    "dev.hypha.stream",
                    "dev.hypha.stream.avro",
                    "dev.hypha.stream.connect",
                    "dev.hypha.stream.jdbc",
                    "dev.hypha.stream.kafka",
                    "dev.hypha.stream.protobuf",
                    "dev.hypha.stream.spi",
                    "dev.hypha.text",
                    "java.math",
                    "java.nio.file",
                    "java.time",
                    "java.util",
                    "java.util.concurrent",
                    "java.util.function",
                    "static examples.streams.ViewColumns",
                    "static java.util.Comparator",
                    "static org.junit.jupiter.api.Assertions")
            .map("import %s.*;"::formatted)
            .collect(Collectors.joining(" ", "import dev.hypha.graph.ClusterRun; ", ""));

    @Test
    void theyCompile(@TempDir Path folder) throws IOException {
        List<Example> examples = examples();
        assertTrue(examples.size() > 40, () -> "too few examples to be all: " + examples.size());
        assertEquals("", String.join("\n", compile(examples, folder)));
    }

    @Test
    @Tag("large")
    void anExampleThatDoesNotCompileIsNamedWithItsLine(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("page.md"), """
                # Wrong

                ```java
                long words = 1;
                runtime.spawm(WordCountCalls.words("to be"));
                ```
                """);
        List<String> errors = compile(Example.in(page), folder);
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.getFirst().startsWith(page + ":5: "), errors::toString);
    }

    private static List<Example> examples() throws IOException {
        List<Path> files;
        try (Stream<Path> all = SourceFiles.below(ROOT)) {
            files = all.filter(ExamplesTest::isPublished).sorted().toList();
        }
        List<Example> examples = new ArrayList<>();
        for (Path file : files) {
            examples.addAll(Example.in(file));
        }
        return examples;
    }

    private static boolean isPublished(Path file) {
        String path = ROOT.relativize(file).toString().replace('\\', '/');
        if (path.matches("docs/(spring-boot|spring-operations|tenants)\\.md")) {
            return false; // they need Spring, so the starter's GuideTest compiles them
        } else if (LessonsTest.PAGES.contains(path)) {
            return false; // that test runs their examples
        } else if (path.equals("docs/tutorial.md")) {
            return false; // TutorialTest runs it
        } else if (path.matches("docs/(durable|workflows|sagas|workflow-changes)\\.md")) {
            return false; // that library's GuideTest runs its examples
        }
        return path.matches("[^/]+\\.md|docs/.*\\.md|(?!.*target/).*src/main/java/.*\\.java");
    }

    /// Compiles examples together with the names that they can use.
    ///
    /// @return the errors, each with the place in the document or comment
    private static List<String> compile(List<Example> examples, Path folder) throws IOException {
        Map<String, Example> bySource = new LinkedHashMap<>();
        List<Path> sources = new ArrayList<>(List.of(
                SURROUNDINGS,
                SURROUNDINGS.resolveSibling("streams/Surroundings.java"),
                SURROUNDINGS.resolveSibling("streams/Alerts.java")));
        for (Example each : examples) {
            String name = "Example" + bySource.size();
            boolean isOfStreams = ROOT.relativize(each.file()).toString().matches("\\w+[/\\\\](stream|buckets).*");
            String header = isOfStreams ? "package stream" + bySource.size() + "; " + STREAM_IMPORTS : IMPORTS;
            sources.add(Files.writeString(folder.resolve(name + ".java"), each.source(header, name)));
            bySource.put(name + ".java", each);
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            String path = ClassPath.text(ClassPath.all());
            Path classes = Files.createDirectories(folder.resolve("classes"));
            List<String> options =
                    List.of("-d", classes.toString(), "-classpath", path, "-processorpath", path, "-nowarn");
            var _ = compiler.getTask(
                            null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
        return diagnostics.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .map(each -> described(each, bySource))
                .toList();
    }

    private static String described(Diagnostic<? extends JavaFileObject> error, Map<String, Example> bySource) {
        String message = error.getMessage(null);
        if (error.getSource() == null) {
            return message;
        }
        Example example =
                bySource.get(Path.of(error.getSource().getName()).getFileName().toString());
        return (example == null ? error.getSource().getName() : example.place(error.getLineNumber())) + ": " + message;
    }
}
