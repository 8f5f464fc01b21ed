package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.hypha.testkit.internal.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;

/// The project that a newcomer begins with, `samples/src/starter`, compiles, runs and passes its own test; its
/// versions are today's, and the manual shows its files.
@Isolated("it reads what a program prints")
class StarterTest {
    private static final Path STARTER = Checkout.file("samples/src/starter");
    private static final Pattern BLOCK = Pattern.compile("(?s)```(?:xml|java)\n(.*?)```");

    @TempDir
    private Path classes;

    @BeforeEach
    void compiles() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        String path = System.getProperty("java.class.path");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(problems, null, StandardCharsets.UTF_8);
                Stream<Path> sources = Files.walk(STARTER)) {
            List<Path> java =
                    sources.filter(each -> each.toString().endsWith(".java")).toList();
            List<String> options =
                    List.of("--release", "25", "-d", classes.toString(), "-cp", path, "--processor-path", path);
            compiler.getTask(null, files, problems, options, null, files.getJavaFileObjectsFromPaths(java))
                    .call();
        }
        assertEquals(List.of(), problems.getDiagnostics());
    }

    @Test
    void itsProgramRunsAndItsTestPasses() throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {classes.toUri().toURL()}, before);
                PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            thread.setContextClassLoader(loader);
            System.setOut(out);
            loader.loadClass("com.example.Shop")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[0]);
            System.setOut(console);
            EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(loader.loadClass("com.example.ShopTest")))
                    .execute()
                    .testEvents()
                    .assertStatistics(counts -> counts.started(1).succeeded(1));
        } finally {
            System.setOut(console);
            thread.setContextClassLoader(before);
        }
        assertEquals("a book costs 42", printed.toString(StandardCharsets.UTF_8).strip());
    }

    @Test
    void itsVersionsAreThoseOfTheBuild() throws IOException {
        String build = Files.readString(Checkout.file("pom.xml"));
        String starter = Files.readString(STARTER.resolve("pom.xml"));
        assertEquals(
                first(build, "<artifactId>hypha-parent</artifactId>\\s*<version>(.*?)<"),
                first(starter, "<hypha.version>(.*?)<"));
        assertEquals(first(build, "<junit.version>(.*?)<"), version(starter, "junit-jupiter"));
        assertEquals(first(build, "<slf4j.version>(.*?)<"), version(starter, "slf4j-simple"));
        for (String plugin : List.of("maven-compiler-plugin", "maven-surefire-plugin")) {
            assertEquals(version(build, plugin), version(starter, plugin));
        }
    }

    @Test
    void theManualShowsItsFiles() throws IOException {
        StringBuilder files = new StringBuilder();
        try (Stream<Path> all = Files.walk(STARTER)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.append(lines(Files.readString(file)));
            }
        }
        int shown = 0;
        for (Path page : List.of(Checkout.file("README.md"), Checkout.file("docs/setup.md"))) {
            Matcher blocks = BLOCK.matcher(Files.readString(page));
            while (blocks.find()) {
                String block = blocks.group(1);
                if (block.contains("dev.hypha</groupId>") || block.contains("ShopCalls")) {
                    assertTrue(
                            files.indexOf(lines(block)) >= 0, () -> page + " shows what the starter has not: " + block);
                    shown++;
                }
            }
        }
        assertTrue(shown >= 4, "it saw few examples: " + shown);
    }

    /// Without indentation and empty lines, which differ in a part that is shown.
    private static String lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).reduce("", (a, b) -> a + b + "\n");
    }

    private static String version(String pom, String artifact) {
        return first(pom, "<artifactId>" + artifact + "</artifactId>\\s*<version>(.*?)<");
    }

    private static String first(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertTrue(matcher.find(), pattern);
        return matcher.group(1);
    }
}
