package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.util.JavacTask;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The links of doc comments lead somewhere, in all modules at once.
///
/// javac finds its reader of Markdown through the context class loader, which in Maven's JVM lacks it. A separate javac
/// for each module would take minutes.
class DocLinksTest {
    private static final String DOCLINT = "compiler.err.proc.messager";

    private static List<String> brokenLinks(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        // Optional libraries of other modules are missing here, so it goes on after errors and reports only these.
        List<String> options = List.of(
                "-proc:none",
                "-Xdoclint:reference/protected",
                "-Xmaxerrs",
                "100000",
                "--should-stop=ifError=ATTR",
                "--should-stop=ifNoError=ATTR");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var unusedClasses = ((JavacTask) compiler.getTask(
                            null, files, found, options, null, files.getJavaFileObjectsFromPaths(sources)))
                    .analyze();
        }
        return found.getDiagnostics().stream()
                .filter(each -> each.getCode().equals(DOCLINT))
                .map(Diagnostic::toString)
                .toList();
    }

    @Test
    void onlyALinkThatIsBrokenOnPurposeIsFound(@TempDir Path folder) throws IOException {
        Path broken = Files.writeString(
                folder.resolve("Broken.java"), "package zz;\n/// See [String#nothing].\npublic class Broken {}\n");
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> files = SourceFiles.below(Path.of(".."))) {
            files.filter(file -> file.toString().replace('\\', '/').matches(".*/src/main/java/dev/hypha/.*\\.java"))
                    .forEach(sources::add);
        }
        sources.add(broken);
        List<String> links = brokenLinks(sources);
        assertEquals(1, links.size(), () -> String.join("\n", links));
        assertTrue(links.getFirst().contains("String#nothing"), links.getFirst());
    }
}
