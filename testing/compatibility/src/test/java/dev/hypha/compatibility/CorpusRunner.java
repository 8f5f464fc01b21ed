package dev.hypha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// Runs the cases of the [Corpus] in a JVM of its own, with any version of Hypha. Its public methods serve the
/// programs.
public final class CorpusRunner {
    private static final Pattern CODE = Pattern.compile("HYP-[A-Z]+-\\d{3}");

    private CorpusRunner() {}

    /// Runs the cases that a file lacks, and adds their results to it.
    ///
    /// @param arguments the file, a folder to work in, and the names of the programs
    static void main(String[] arguments) throws Exception {
        ChildJvm.endWithParent();
        Path file = Path.of(arguments[0]);
        Results results = Results.read(file);
        for (String program : List.of(arguments).subList(2, arguments.length)) {
            for (Method method : Class.forName("corpus." + program).getDeclaredMethods()) {
                if (Modifier.isPublic(method.getModifiers())) {
                    run(program + "." + method.getName(), method, Path.of(arguments[1]), results);
                }
            }
        }
        results.write(file);
        System.exit(0);
    }

    private static void run(String name, Method method, Path work, Results results) throws Exception {
        if (method.getParameterCount() < 2) {
            if (!results.has(name)) {
                results.put(name, Results.NO_INPUT, invoke(name, method, Files.createTempDirectory(work, "case")));
            }
            return;
        }
        try (Stream<Path> inputs = Files.list(Corpus.INPUTS.resolve(method.getName()))) {
            for (Path input : inputs.sorted().toList()) {
                String named = name + "/" + input.getFileName();
                if (!results.has(named)) {
                    Path folder = Files.createTempDirectory(work, "case");
                    Path copy = folder.resolve(input.getFileName());
                    String checksum = copy(input, copy);
                    results.put(named, checksum, invoke(named, method, folder, copy));
                }
            }
        }
    }

    /// Copies a file or a folder, and returns the checksum of its names and bytes.
    private static String copy(Path input, Path copy) throws IOException {
        CRC32 sum = new CRC32();
        for (Path file : filesIn(input)) {
            Path target = copy.resolve(input.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
            sum.update(input.relativize(file).toString().getBytes(UTF_8));
            sum.update(Files.readAllBytes(file));
        }
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    private static String invoke(String name, Method method, Object... paths) throws IllegalAccessException {
        System.out.println("running " + name);
        try {
            return String.valueOf(method.invoke(null, Arrays.copyOf(paths, method.getParameterCount())))
                    .replace(paths[0].toString(), ".");
        } catch (InvocationTargetException e) {
            System.out.println(name + " threw " + e.getCause());
            return "refused: "
                    + codeIn(e.getCause().toString())
                            .orElse(e.getCause().getClass().getSimpleName());
        }
    }

    /// Programs rely on the code of a refusal, and not on its wording.
    public static Optional<String> codeIn(String message) {
        return CODE.matcher(message).results().map(MatchResult::group).findFirst();
    }

    /// The files below a path in the order of their names, without hidden ones.
    public static List<Path> filesIn(Path path) throws IOException {
        try (Stream<Path> all = Files.exists(path) ? Files.walk(path) : Stream.empty()) {
            return all.filter(file -> Files.isRegularFile(file)
                            && !path.relativize(file).toString().startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    /// The lines of those files, sorted, because workers write in any order.
    public static String linesIn(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : filesIn(folder)) {
            lines.addAll(Files.readAllLines(file));
        }
        return lines.stream().sorted().collect(Collectors.joining("\n"));
    }

    /// Runs a command of `hypha`.
    ///
    /// @return its output, or its exit code and the code of its error
    public static String hypha(String... words) throws ReflectiveOperationException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Commands.of(CorpusRunner.class.getClassLoader(), List.of(words))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        System.out.print(err);
        return (exit == 0
                        ? out.toString()
                        : "exit " + exit + " " + codeIn(err.toString()).orElse(""))
                .strip();
    }
}
