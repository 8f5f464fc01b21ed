package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.DistributedRuntime;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The examples of the pages that teach calls run as they are printed, and print the `text` block that follows them.
///
/// An example declares types, which later ones may use too, and then has statements. These get a `runtime` of two
/// nodes and a `folder`.
@Tag("large")
class LessonsTest {
    static final List<String> PAGES =
            List.of("docs/calls.md", "docs/channels.md", "docs/choosing.md", "docs/pipelines.md");

    private static final Pattern BLOCKS = Pattern.compile("(?s)```java\n(.*?)```\n(?:\n```text\n(.*?)```)?");
    private static final Pattern TYPE = Pattern.compile("(?ms)^(?:public )?((?:class|record) .*?^}\n)");

    /// Its `IO` hides that of the JDK, because other tests share `System.out`.
    private static final String HEADER = """
            package lessons;
            import dev.hypha.*;
            import dev.hypha.Outcome.*;
            import dev.hypha.annotations.*;
            import dev.hypha.durable.*;
            import dev.hypha.local.LocalRuntime;
            import dev.hypha.pipeline.*;
            import dev.hypha.spi.NodeSetup;
            import module java.base;
            class IO {
                static StringBuilder printed;
                static void println(Object line) { printed.append(line).append('\\n'); }
            }
            """;

    private record Lesson(String page, String code, String output) {}

    @Test
    void eachExamplePrintsWhatItsPageShows(@TempDir Path folder) throws Exception {
        List<Lesson> lessons = lessons();
        URL[] classes = {compile(source(lessons), folder).toUri().toURL()};
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classes, before)) {
            Thread.currentThread().setContextClassLoader(loader); // where a runtime looks for functions
            try (LocalRuntime runtime = LocalRuntime.builder().nodes(2).start()) {
                for (int i = 0; i < lessons.size(); i++) {
                    Object printed = loader.loadClass("lessons.Lessons")
                            .getMethod("run" + i, DistributedRuntime.class, Path.class)
                            .invoke(null, runtime, folder);
                    Lesson lesson = lessons.get(i);
                    assertEquals(lesson.output(), printed, lesson.page() + ":\n" + lesson.code());
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static List<Lesson> lessons() throws IOException {
        List<Lesson> lessons = new ArrayList<>();
        for (String page : PAGES) {
            List<Lesson> found = BLOCKS.matcher(Files.readString(Checkout.file(page)))
                    .results()
                    .map(blocks -> new Lesson(page, blocks.group(1), blocks.group(2)))
                    .toList();
            assertFalse(found.isEmpty(), page + " has no example");
            lessons.addAll(found);
        }
        return lessons;
    }

    private static String source(List<Lesson> lessons) {
        StringBuilder types = new StringBuilder();
        StringBuilder methods = new StringBuilder();
        for (int i = 0; i < lessons.size(); i++) {
            String code = lessons.get(i).code();
            TYPE.matcher(code).results().forEach(type -> types.append(type.group(1)));
            methods.append("""
                    public static String run%s(DistributedRuntime runtime, Path folder) throws Exception {
                        IO.printed = new StringBuilder();
                        %s
                        return IO.printed.toString();
                    }
                    """.formatted(i, TYPE.matcher(code).replaceAll("")));
        }
        return HEADER + types + "public class Lessons {\n" + methods + "}\n";
    }

    private static Path compile(String source, Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("Lessons.java"), source);
        Path classes = Files.createDirectory(folder.resolve("classes"));
        String[] arguments = {
            "-proc:full", "-cp", ClassPath.text(ClassPath.all()), "-d", classes.toString(), file.toString()
        };
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments), errors::toString);
        return classes;
    }
}
