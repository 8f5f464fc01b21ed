package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// The JSON output of commands still has every field that a released version printed, with the same type. The
/// commands of both versions ask the same node, so this also tests that a released command understands
/// current answers.
@Timeout(300)
@Tag("process")
class JsonFieldsTest {
    /// Fields whose texts are compared by programs.
    private static final Set<String> NAMES = Set.of("id", "node", "name", "function", "state", "caller");

    private static final Path RECORDED_LINES = Path.of("log-lines");

    private final List<String> broken = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static Program program;
    private static ChildJvm node;
    private static String[] place;
    private static CommandLine now;
    private static Path job;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @BeforeAll
    @Timeout(300)
    static void startANodeThatHasRunAJob() throws Exception {
        program = Program.build("today", "now", ClassPath.all());
        node = program.node(1);
        place = new String[] {"--peer", node.endpoint(), "--cluster", "shop"};
        now = Commands.of(JsonFieldsTest.class.getClassLoader());
        Files.writeString(folder.resolve("edges.txt"), "1 2\n2 3\n3 1\n");
        job = Files.writeString(
                folder.resolve("job.yaml"),
                "name: ranks\nsource: {type: edges, path: %s}\nalgorithm: {name: wcc}\nsink: {type: files, path: %s}\n"
                        .formatted(folder.resolve("edges.txt"), folder.resolve("components")));
        Commands.run(now, place, "job", "submit", job.toString());
    }

    @AfterAll
    static void stop() {
        try (ChildJvm _ = node) {
            // closes it if it was started
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyFieldIsThere(ReleasedState state, @TempDir Path firstSigns, @TempDir Path signs) throws Exception {
        // A cancelled task of an earlier test may still be ending.
        Await.value(
                () -> Commands.run(now, place, "task", "ls", "-o", "json"), tasks -> !tasks.contains("Orders.walk"));
        URLClassLoader loader = state.loader();
        try (Client _ = program.client("shop.Main", node, "walk", firstSigns.toString())) {
            Program.awaitFile(firstSigns.resolve("half-way"));
            CommandLine then = Commands.of(loader);
            String task = walking(Commands.run(now, place, "task", "ls", "-o", "json"), "");

            for (List<String> command : List.of(
                    List.of("node", "ls"),
                    List.of("fn", "ls"),
                    // A graph worker calls its master at any moment, and both versions must see the same tasks.
                    List.of("task", "ls", "--function", "shop.Orders.walk"),
                    List.of("task", "describe", task),
                    List.of("task", "explain", task),
                    List.of("task", "stack", task),
                    List.of("job", "ls"),
                    List.of("job", "status", "ranks"),
                    List.of("job", "workers"),
                    List.of("job", "submit", "--dry-run", job.toString()),
                    List.of("top", "--once", "--every", "100ms"))) {
                // Which functions run at this moment is a matter of chance, and so is whether one computes or sleeps.
                Set<String> compared = new HashSet<>(command.contains("top") ? Set.of() : NAMES);
                if (command.contains("explain")) {
                    compared.remove("state");
                }
                String[] words = words(command);
                compare(
                        String.join(" ", command),
                        ReleasedState.within(loader, () -> JsonFields.of(Commands.run(then, place, words), compared)),
                        JsonFields.of(Commands.run(now, place, words), compared));
            }

            String cancelled = ReleasedState.within(
                    loader, () -> Commands.run(then, place, words(List.of("task", "cancel", task))));
            try (Client _ = program.client("shop.Main", node, "walk", signs.toString())) {
                Program.awaitFile(signs.resolve("half-way"));
                String other = walking(Commands.run(now, place, "task", "ls", "-o", "json"), task);
                compare(
                        "task cancel",
                        JsonFields.of(cancelled.replace(task, other), NAMES),
                        JsonFields.of(Commands.run(now, place, words(List.of("task", "cancel", other))), NAMES));
            }
            assertEquals("", String.join("\n", broken));
        }
    }

    /// A node writes its log as `log.format: json` says, also what functions log.
    @ParameterizedTest
    @MethodSource("states")
    void everyFieldOfTheLogIsThere(ReleasedState state) throws Exception {
        Program released = Program.build("program", "then", state.classPath());
        compare(
                "the log",
                JsonFields.of(loggedBy(state, released), NAMES),
                JsonFields.of(logged(released.on(ClassPath.all())), NAMES));
        assertEquals("", String.join("\n", broken));
    }

    /// The comparison itself works: it finds a field that is missing, and one of another type.
    @Test
    void aChangedFieldIsReported() throws IOException {
        JsonFields before = JsonFields.of("{'nodes': [{'load': 1, 'up': true}]}".replace('\'', '"'), NAMES);
        compare("top", before, JsonFields.of("{'nodes': [{'load': '1'}]}".replace('\'', '"'), NAMES));
        assertEquals(
                List.of(
                        "top: .nodes[].load was a number and is a text",
                        "top: .nodes[].up was true or false and is null"),
                broken);
    }

    /// Released jars never change, so a release runs only if `log-lines` lacks its line. That is then left in
    /// `target/log-lines`, from where it can be copied.
    private static String loggedBy(ReleasedState state, Program released) throws Exception {
        Path recorded = RECORDED_LINES.resolve(state + ".json");
        if (Files.exists(recorded)) {
            return Files.readString(recorded);
        }
        String line = logged(released);
        Path copy = Path.of("target").resolve(recorded);
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, line + "\n");
        return line;
    }

    /// The line that a node logs for a function.
    private static String logged(Program version) throws Exception {
        Path configuration = Files.writeString(
                folder.resolve("node.yaml"),
                "node: worker-1\ncluster: shop\nlisten: tcp://127.0.0.1:0\nlog.format: json\n");
        try (ChildJvm logging =
                        version.run("dev.hypha.cli.Main", List.of("node", "--config", configuration.toString()));
                Client _ = version.client("shop.Logging", logging, "the tea is late")) {
            return logging.await("the tea is late");
        }
    }

    private void compare(String what, JsonFields before, JsonFields after) {
        broken.addAll(before.lostIn(after, what));
    }

    private static String[] words(List<String> command) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("-o", "json"));
        return words.toArray(String[]::new);
    }

    /// The id of a task that walks, other than a known one.
    private static String walking(String tasks, String known) throws IOException {
        for (Object each : (List<?>) JSON.std.mapFrom(tasks).get("tasks")) {
            Map<?, ?> task = (Map<?, ?>) each;
            if (task.get("function").equals("shop.Orders.walk")
                    && !task.get("id").equals(known)) {
                return task.get("id").toString();
            }
        }
        throw new AssertionError("the task is not listed: " + tasks);
    }
}
