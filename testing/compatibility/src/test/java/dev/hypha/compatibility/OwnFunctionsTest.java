package dev.hypha.compatibility;

import static dev.hypha.NodeInfo.State.ACTIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs two versions of a program's functions in one cluster, and checks each row of the table in
/// `docs/upgrading.md`.
@Timeout(300)
class OwnFunctionsTest {
    private static final Path PAGE = Checkout.file("docs/upgrading.md");

    /// The changes to [#BEFORE]: pairs of a text and its replacement.
    private static final Map<String, List<String>> CHANGES = new LinkedHashMap<>();

    private static final String BEFORE = """
            package shop;

            import dev.hypha.*;
            import dev.hypha.annotations.*;
            import java.util.*;

            public class Orders {
                public enum Size { SMALL, LARGE }
                public sealed interface Way permits Post, Bike {}
                public record Post(int zone) implements Way {}
                public record Bike() implements Way {}
                public record Order(String item, int pieces, Size size, Way way) {
                    /**/
                }

                @DistributedFunction
                static String label(Order order) {
                    return order.item() + " " + order.pieces() + " " + order.size() + " " + order.way();
                }

                @DistributedFunction
                static Order last() {
                    return new Order("tea", 3, Size.SMALL, new Post(7));
                }

                public static List<String> calls(DistributedRuntime runtime, String node) throws InterruptedException {
                    Placement there = Placement.onNode(new NodeId(node));
                    return List.of(
                            tell(runtime.spawn(OrdersCalls.label(last()).on(there)).outcome()),
                            tell(runtime.spawn(OrdersCalls.last().on(there)).outcome()));
                }

                private static String tell(Outcome<?> outcome) {
                    return switch (outcome) {
                        case Outcome.Success(Order order) -> label(order);
                        case Outcome.Success(var label) -> String.valueOf(label);
                        case Outcome.Failed(var call, var failure) -> failure.code();
                    };
                }
            }
            """;

    static {
        String text = "static String label(";
        String function = "@DistributedFunction\n    " + text;
        change("a function is added", text, "static int count() { return 1; }\n" + function);
        change(
                "a function is removed",
                text,
                "static String text(",
                "OrdersCalls.label",
                "OrdersCalls.text",
                "-> label(",
                "-> text(");
        change(
                "a method is renamed, with its former name as `name`",
                function,
                "@DistributedFunction(name = \"shop.Orders.label\") static String text(",
                "OrdersCalls.label",
                "OrdersCalls.text",
                "-> label(",
                "-> text(");
        change("a parameter is renamed", "label(Order order) {", "label(Order it) { Order order = it;");
        change(
                "a parameter is added or removed, or a type in the signature is another one",
                "label(Order order)",
                "label(Order order, int copies)",
                "label(last())",
                "label(last(), 1)",
                "-> label(order)",
                "-> label(order, 1)");
        change(
                "a method of the same name with another parameter is added",
                function,
                "@DistributedFunction static String label(Order order, int copies) { return label(order); }\n"
                        + function);
        change("`version` is raised", function, "@DistributedFunction(version = 2) " + text);
        change(
                "`idempotent` or `nonBlocking` changes",
                function,
                "@DistributedFunction(idempotent = true, nonBlocking = true) " + text);

        String way = "Way way)";
        String post = "new Post(7))";
        change("a component is added", way, "Way way, String note, int weight)", post, "new Post(7), \"now\", 5)");
        change(
                "a component is added, and the constructor refuses null",
                way,
                "Way way, String note)",
                post,
                "new Post(7), \"now\")",
                "/**/",
                "public Order { Objects.requireNonNull(note); }");
        change(
                "a component is removed",
                "String item, int pieces",
                "String item",
                "\"tea\", 3",
                "\"tea\"",
                "order.pieces()",
                "3");
        change("a component is renamed", "String item", "String name", "order.item()", "order.name()");
        change(
                "components change their order",
                "String item, int pieces",
                "int pieces, String item",
                "\"tea\", 3",
                "3, \"tea\"");
        change("a number's type becomes wider, such as `int` to `long`", "int pieces", "long pieces");
        change(
                "a component's type is another one, such as `Optional<String>` for `String`",
                "String item",
                "Optional<String> item",
                "\"tea\", 3",
                "Optional.of(\"tea\"), 3",
                "order.item()",
                "order.item().get()");
        change(
                "a record is renamed or moved",
                "Order(String item",
                "Purchase(String item",
                "Order ",
                "Purchase ",
                "new Order(",
                "new Purchase(");
        change(
                "a record is renamed or moved, with its former name in `@WireType`",
                "public record Order(",
                "@WireType(name = \"shop.Orders$Order\") public record Purchase(",
                "Order ",
                "Purchase ",
                "new Order(",
                "new Purchase(");

        String sizes = "SMALL, LARGE";
        change("a constant is added, and not sent yet", sizes, "SMALL, LARGE, HUGE");
        change("a constant is added and sent", sizes, "SMALL, LARGE, HUGE", "3, Size.SMALL", "3, Size.HUGE");
        change("constants change their order", sizes, "LARGE, SMALL");
        change("a constant is removed or renamed", sizes, "LITTLE, LARGE", "3, Size.SMALL", "3, Size.LITTLE");
        String bike = "public record Bike()";
        String drone = "public record Drone() implements Way {} " + bike;
        change("a subtype of a sealed type is added, and not sent yet", "Post, Bike", "Post, Bike, Drone", bike, drone);
        change(
                "a subtype of a sealed type is added and sent",
                "Post, Bike",
                "Post, Bike, Drone",
                bike,
                drone,
                "new Post(7)",
                "new Drone()");
    }

    private static void change(String what, String... edits) {
        CHANGES.put(what, List.of(edits));
    }

    @TempDir
    private static Path folder;

    /// The node with the earlier version, which all others are compared with.
    private static Version then;

    @BeforeAll
    static void startTheFormerVersion() throws Exception {
        assertEquals("", compile(BEFORE, "then", "-Ahypha.lock=" + folder.resolve("functions.lock")));
        then = new Version("then");
    }

    @AfterAll
    static void stopIt() throws IOException {
        then.close();
    }

    static Set<String> changes() {
        return CHANGES.keySet();
    }

    /// The rows of the page's tables as plain text, by their first cell.
    private static Map<String, String> rows() throws IOException {
        Map<String, String> rows = new LinkedHashMap<>();
        for (String line : Files.readAllLines(PAGE)) {
            List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
            if (cells.size() == 5
                    && !cells.get(1).startsWith("---")
                    && !cells.get(2).startsWith("old ")) {
                rows.put(cells.get(1), String.join(" | ", cells.subList(2, 5)).replace("`", ""));
            }
        }
        return rows;
    }

    @Test
    void thePageHasNoOtherRows() throws IOException {
        assertEquals(changes(), rows().keySet());
    }

    @ParameterizedTest
    @MethodSource("changes")
    @Tag("large")
    void itIsAsThePageSays(String change) throws Exception {
        String after = BEFORE;
        List<String> edits = CHANGES.get(change);
        for (int i = 0; i < edits.size(); i += 2) {
            assertTrue(after.contains(edits.get(i)), edits.get(i));
            after = after.replace(edits.get(i), edits.get(i + 1));
        }
        String name = "now-" + List.copyOf(changes()).indexOf(change);
        Path lock = Files.copy(folder.resolve("functions.lock"), folder.resolve(name + ".lock"));
        boolean locked = !compile(after, name, "-Ahypha.lock=" + lock).isEmpty();
        if (locked) {
            assertEquals("", compile(after, name, "-Ahypha.lock=" + lock, "-Ahypha.lock.accept=true"));
        }
        try (Version now = new Version(name, then.endpoint())) {
            String found = then.calls(name) + " | " + now.calls("then") + " | " + (locked ? "refuses" : "accepts");
            assertEquals(rows().get(change), found);
        }
    }

    /// Compiles a version of the program.
    ///
    /// @return the errors; empty if there are none
    private static String compile(String source, String version, String... options) throws IOException {
        Path file =
                Files.createDirectories(folder.resolve(version + "-sources")).resolve("Orders.java");
        Files.writeString(file, source);
        Path classes = Files.createDirectories(folder.resolve(version));
        String path = ClassPath.text(ClassPath.ofProcessor(ClassPath.forPrograms()));
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("-d", classes.toString(), "-classpath", path, "-processorpath", path, "-nowarn"));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            boolean done = compiler.getTask(said, files, null, all, null, files.getJavaFileObjects(file))
                    .call();
            return done ? "" : said.toString();
        }
    }

    /// A node with one version of the functions.
    private static final class Version implements AutoCloseable {
        private final URLClassLoader classes;
        private final ClusterRuntime node;

        Version(String name, String... peers) throws Exception {
            URL[] own = {folder.resolve(name).toUri().toURL()};
            classes = new URLClassLoader(name, own, getClass().getClassLoader());
            node = ReleasedState.within(
                    classes,
                    () -> ClusterRuntime.builder()
                            .cluster("shop")
                            .node(name)
                            .listen("tcp://127.0.0.1:0")
                            .peers(peers)
                            .membership(MembershipOptions.DEFAULT.withJoinJitterMillis(0))
                            .connectTimeout(Duration.ofMinutes(2))
                            .start());
        }

        String endpoint() {
            return node.endpoint().orElseThrow().toString();
        }

        /// Calls a node, and returns whether an argument and a result arrived unchanged, or the error codes.
        String calls(String to) throws Exception {
            while (node.nodes().stream().noneMatch(each -> each.id().name().equals(to) && each.state() == ACTIVE)) {
                LockSupport.parkNanos(5_000_000);
            }
            List<?> told = (List<?>) classes.loadClass("shop.Orders")
                    .getMethod("calls", DistributedRuntime.class, String.class)
                    .invoke(null, node, to);
            String codes = told.stream()
                    .map(String::valueOf)
                    .filter(each -> each.startsWith("HYP-"))
                    .distinct()
                    .collect(Collectors.joining(", "));
            boolean lost = told.stream().map(String::valueOf).anyMatch(each -> each.matches("null .*|.* 0 .*"));
            return !codes.isEmpty() ? codes : lost ? "null or 0" : "works";
        }

        @Override
        public void close() throws IOException {
            node.close();
            classes.close();
        }
    }
}
