package dev.hypha.compatibility;

import dev.hypha.graph.AlgorithmProvider;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.annotation.processing.Processor;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// A user's program, which is built with the artifacts of one version of Hypha, and whose nodes run in separate JVMs
/// unless they are embedded.
///
/// @param name the first part of the names of its nodes
/// @param classPath first the program, then Hypha and the libraries
/// @param options those of its JVMs
record Program(String name, List<Path> classPath, List<String> options) {
    private static final Path SOURCES = Path.of("src", "test", "programs");

    /// The sources that a program needs to have a [Client] or an [EmbeddedNode].
    static final Path CLIENT = SOURCES.resolve("client");

    private static final Map<List<Path>, ClassLoader> LOADERS = new ConcurrentHashMap<>();
    private static final Map<List<Object>, Path> COMPILED = new HashMap<>();
    private static final Map<List<Path>, ClassLoader> PROCESSORS = new HashMap<>();
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

    /// Keeps the jars open, as reading their indexes takes longer than compiling a program.
    private static final StandardJavaFileManager FILES =
            JAVAC.getStandardFileManager(null, null, StandardCharsets.UTF_8);

    /// Compiles the sources of one version of the program, `then` or `now`, and the sources that both
    /// versions share.
    static Program build(String name, String version, List<Path> hypha) throws IOException {
        return of(name, List.of(CLIENT, SOURCES.resolve("both"), SOURCES.resolve(version)), hypha);
    }

    /// Compiles the program that has the stream of [Visits].
    static Program withStream(String name, List<Path> hypha) throws IOException {
        return of(name, List.of(SOURCES.resolve("stream")), hypha).providing(StreamExtension.class, "shop.ShopStreams");
    }

    /// Compiles the algorithm `slow-pagerank` of the graph library's tests.
    static Program withSlowPageRank(String name, List<Path> hypha) throws IOException {
        return of(
                        name,
                        List.of(Checkout.file("libraries/graph/src/test/java/dev/hypha/graph/SlowPageRank.java")),
                        hypha)
                .providing(AlgorithmProvider.class, "dev.hypha.graph.SlowPageRank");
    }

    private Program providing(Class<?> service, String provider) throws IOException {
        Path services = Files.createDirectories(classPath.getFirst().resolve("META-INF/services"));
        Files.writeString(services.resolve(service.getName()), provider + "\n");
        return this;
    }

    /// Compiles some files or folders, unless an earlier test has done that.
    static synchronized Program of(String name, List<Path> folders, List<Path> hypha) throws IOException {
        List<Object> key = List.of(folders, hypha);
        if (!COMPILED.containsKey(key)) {
            COMPILED.put(key, compile(folders, hypha));
        }
        return new Program(name, List.of(COMPILED.get(key)), List.of()).on(hypha);
    }

    private static Path compile(List<Path> folders, List<Path> hypha) throws IOException {
        Path classes = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "program");

        List<Path> sources = new ArrayList<>();
        for (Path each : folders) {
            try (Stream<Path> found = Files.walk(each)) {
                found.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        List<String> options = List.of("-d", classes.toString(), "-classpath", ClassPath.text(hypha), "-nowarn");
        var task = JAVAC.getTask(null, FILES, null, options, null, FILES.getJavaFileObjectsFromPaths(sources));
        task.setProcessors(processorsOf(hypha));
        if (!task.call()) {
            throw new AssertionError("the program in " + folders + " does not compile with " + hypha.getFirst());
        }
        return classes;
    }

    /// With `-processorpath`, javac would ask the class path of this JVM first, and so always find today's.
    private static List<Processor> processorsOf(List<Path> hypha) {
        ClassLoader loader = PROCESSORS.computeIfAbsent(
                ClassPath.ofProcessor(hypha),
                path -> new URLClassLoader(ClassPath.urls(path), ClassLoader.getPlatformClassLoader()));
        return ServiceLoader.load(Processor.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /// The same class files with the artifacts of another version of Hypha.
    Program on(List<Path> hypha) {
        List<Path> all = new ArrayList<>(List.of(classPath.getFirst()));
        all.addAll(hypha);
        return new Program(name, all, options);
    }

    /// The same program in JVMs that see one processor, so that calls wait for it on any machine.
    Program withOneProcessor() {
        return new Program(name, classPath, List.of("-XX:ActiveProcessorCount=1"));
    }

    /// Starts a node, and waits until it listens.
    ChildJvm node(int number, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("--name", name + "-" + number, "--cluster", "shop", "--listen", "tcp://127.0.0.1:0"));
        arguments.addAll(List.of(more));
        ChildJvm node = run("dev.hypha.cluster.NodeMain", arguments);
        node.await("listens at");
        return node;
    }

    /// Starts a node that joins the cluster of another node, and waits until they know each other. A client that
    /// connects to one of them after that knows both.
    ChildJvm nodeBeside(ChildJvm other, int number) throws IOException {
        ChildJvm node = node(number, "--peer", other.endpoint());
        other.await(name + "-" + number + " has joined", "sees " + name + "-" + number + " come"); // released nodes
        node.await(" has joined", " come");
        return node;
    }

    /// Starts a node in this JVM.
    EmbeddedNode embeddedNode(int number, String... peers) throws Exception {
        return new EmbeddedNode(loader(), name + "-" + number, peers);
    }

    /// Starts a node in this JVM that joins the cluster of another one, and waits until they know each other.
    EmbeddedNode embeddedNodeBeside(EmbeddedNode other, int number) throws Exception {
        EmbeddedNode node = embeddedNode(number, other.endpoint());
        other.awaitNode(node.name());
        node.awaitNode(other.name());
        return node;
    }

    /// Waits for a file that a program creates as a signal.
    static void awaitFile(Path sign) {
        Await.until(sign.toString(), () -> Files.exists(sign));
    }

    /// Starts a class as a client of a node.
    Client client(String type, ChildJvm node, String... arguments) throws Exception {
        return new Client(loader(), type, node.endpoint(), List.of(arguments));
    }

    /// Starts a class as a client of a node in this JVM.
    Client client(String type, EmbeddedNode node, String... arguments) throws Exception {
        return new Client(loader(), type, node.endpoint(), List.of(arguments));
    }

    /// Its classes in this JVM, above those of its version of Hypha.
    ClassLoader loader() throws IOException {
        ClassLoader hypha = release().<ClassLoader>map(ReleasedState::loader).orElse(Program.class.getClassLoader());
        return LOADERS.computeIfAbsent(
                classPath, _ -> new URLClassLoader(name, ClassPath.urls(List.of(classPath.getFirst())), hypha));
    }

    private Optional<ReleasedState> release() throws IOException {
        return ReleasedState.all().stream()
                .filter(state -> classPath.containsAll(state.jars()))
                .findFirst();
    }

    /// Starts any class with a `main` method.
    ChildJvm run(String main, List<String> arguments) throws IOException {
        return run(Map.of(), main, arguments);
    }

    /// Starts any class with a `main` method, with additional environment variables.
    ChildJvm run(Map<String, String> variables, String main, List<String> arguments) throws IOException {
        if (main.startsWith("dev.hypha.cli.")) {
            ClassPath.useCommands();
        }
        return JvmCommand.of(main, arguments)
                .classPath(classPath)
                .archiving(release().isPresent() ? ClassPath.librariesOfAllVersions() : classPath)
                .options(options.toArray(String[]::new))
                .variables(variables)
                .start();
    }
}
