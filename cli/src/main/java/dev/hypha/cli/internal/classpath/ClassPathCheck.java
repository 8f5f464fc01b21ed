package dev.hypha.cli.internal.classpath;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Says at the start what Java would keep quiet about: entries of the class path that it ignores, and packages in which
/// Hypha's version wins. If the user has other versions of Hypha's libraries, it gives the functions a
/// [FunctionsLoader]. The script `hypha` names the user's entries in system properties.
///
/// It does not use the log, whose format is not known yet.
public final class ClassPathCheck {
    static final String UNUSABLE = "HYP-PATH-001";

    /// The entries of `--class-path-first`, which precede Hypha's, and then count as its own.
    static final String FIRST = "hypha.class-path.first";

    /// The entries of `--class-path`, which follow Hypha's.
    public static final String GIVEN = "hypha.class-path.given";
    /// Set for a worker of `hypha run`.
    public static final String OF_RUN = "hypha.class-path.of-run";

    /// The entries that follow these.
    static final String AFTER = "hypha.class-path.after";
    /// The folder of [BootJars], which is among the latter.
    static final String UNPACKED = "hypha.class-path.unpacked";

    private static final String OF_BEANS = "the class path has a Spring Boot jar, but this command starts no Spring"
            + " context, and replays with Hypha's versions of SLF4J and Logback. To check workflows that are methods of"
            + " beans, run 'hypha durable export', and replay that file in a @SpringBootTest with"
            + " @AutoConfigureWorkflowCheck; docs/checking-workflows.md shows how";

    /// The packages by which Hypha reaches servers and stores. A user may bring a newer version for that.
    private static final List<String> CLIENTS =
            List.of("org/postgresql", "org/sqlite", "org/apache/kafka", "redis/clients", "org/rocksdb");

    private static final ConcurrentLinkedQueue<String> UNPRINTED = new ConcurrentLinkedQueue<>();

    private final Properties properties;
    private final List<String> warnings = new ArrayList<>();
    private Optional<FunctionsLoader> isolation = Optional.empty();
    private final List<ClassPathEntry> before;
    private final List<ClassPathEntry> after;
    private final Set<Path> seen = new HashSet<>();

    /// Looks for entries that cannot be used.
    ///
    /// @param properties those of the system
    ClassPathCheck(Properties properties) {
        this.properties = properties;
        var _ = usable(FIRST);
        seen.clear();
        before = usable(GIVEN);
        after = usable(AFTER);
    }

    /// Checks the class path, and then runs a program other than `Main`.
    ///
    /// @param arguments the class of the program, and its arguments
    /// @throws ReflectiveOperationException if the program is missing or throws
    public static void main(String[] arguments) throws ReflectiveOperationException {
        atStart(List.of("dev"));
        run(arguments[0], Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    static void run(String program, String[] arguments) throws ReflectiveOperationException {
        Method main = Class.forName(program).getDeclaredMethod("main", String[].class);
        main.setAccessible(true); // as with java itself, the class need not be public
        main.invoke(null, (Object) arguments);
    }

    /// Checks this JVM's class path for a command.
    ///
    /// A node's warnings wait for [#print], because its settings decide whether lines are text or JSON.
    public static void atStart(List<String> words) {
        if (Stream.of(FIRST, GIVEN, AFTER).allMatch(each -> System.getProperty(each) == null)) {
            return;
        }
        ClassPathCheck check = new ClassPathCheck(System.getProperties());
        boolean serves = serves(words);
        try {
            if (System.getProperty(UNPACKED) != null) {
                UnpackedFolders.keep(Path.of(System.getProperty(UNPACKED)));
            }
            // Other commands load nothing from the folder of functions.
            if (serves || words.contains("submit") || System.getProperty(GIVEN) != null) {
                UNPRINTED.addAll(check.warningsFor(words));
                check.isolation().ifPresent(FunctionsLoader::install);
            }
        } catch (IOException e) {
            UNPRINTED.add(UNUSABLE + " the class path could not be checked: " + e);
        }
        if (!serves || !words.getFirst().equals("node")) {
            print();
        }
    }

    /// Whether a command line starts a node or a console.
    static boolean serves(List<String> words) {
        return !words.isEmpty()
                && Set.of("node", "console", "dev").contains(words.getFirst())
                && (words.size() == 1
                        || words.get(1).startsWith("-")
                        || words.get(1).startsWith("@"))
                && !words.contains("--help")
                && !words.contains("-h");
    }

    /// Prints the warnings that wait, as text.
    public static void print() {
        print(UnaryOperator.identity());
    }

    /// Prints the warnings that wait.
    ///
    /// @param format makes a line of a text
    public static void print(UnaryOperator<String> format) {
        for (String next = UNPRINTED.poll(); next != null; next = UNPRINTED.poll()) {
            System.err.println(format.apply("hypha: " + next));
        }
    }

    /// Compares the user's packages with Hypha's, and returns all warnings. Call it once.
    List<String> warnings() throws IOException {
        return warningsFor(List.of());
    }

    /// The same for a command. A check of workflows does not start a Spring application, so it says that instead of
    /// asking for another build of that application.
    List<String> warningsFor(List<String> words) throws IOException {
        if (before.isEmpty() && after.isEmpty()) {
            return warnings;
        }
        List<ClassPathEntry> user = new ArrayList<>();
        addWithNamed(Stream.concat(before.stream(), after.stream()).toList(), user);
        List<ClassPathEntry> all = ClassPathEntry.of(properties.getProperty("java.class.path"));
        Predicate<ClassPathEntry> isOwn = entry -> !seen.contains(absolute(entry));
        SharedPackages shared = new SharedPackages(all.stream()
                .takeWhile(entry -> !after.contains(entry)) // only samples follow these
                .filter(isOwn)
                .toList());
        FunctionsLoader loader =
                new FunctionsLoader(user, all.stream().filter(isOwn).toList());
        boolean isOfRun = properties.containsKey(OF_RUN);
        String unpacked = properties.getProperty(UNPACKED);
        boolean checksApplication =
                unpacked != null && Collections.indexOfSubList(words, List.of("durable", "check")) == 0;
        if (checksApplication) {
            warnings.add(OF_BEANS);
        }
        if (isOfRun && loader.hasCopies()) {
            isolation = Optional.of(loader.forRun());
        }
        for (ClassPathEntry entry : user) {
            SharedPackages.Overlap overlap = shared.with(entry);
            boolean isCopy = overlap.isCopy(); // even a copy would find Hypha's jars as its plug-ins
            if (isolation.isEmpty()
                    && (isOfRun || !isCopy)
                    && !overlap.only(name -> !loader.shares(name)).packages().isEmpty()) {
                isolation = Optional.of(isOfRun ? loader.forRun() : loader);
            }
            if (overlap.packages().isEmpty() || isCopy) {
                continue;
            }
            SharedPackages.Overlap clients =
                    overlap.only(name -> CLIENTS.stream().anyMatch(name::startsWith));
            if (before.contains(entry) && !clients.packages().isEmpty()) {
                warnings.add(clients.warningOfClient(entry.toString()));
            }
            // An application cannot leave Hypha out, and runs with later versions of it too.
            boolean isApplication = unpacked != null && entry.path().startsWith(unpacked);
            SharedPackages.Overlap lost = overlap.only(name -> loader.shares(name)
                    && !name.startsWith("com/fasterxml/") // only if Hypha's are newer
                    && !(isApplication && (name + "/").startsWith("dev/hypha/")));
            if (!lost.packages().isEmpty() && !(isApplication && checksApplication)) {
                warnings.add(lost.warning(isApplication ? entry.name() : entry.toString()));
            }
        }
        return warnings;
    }

    /// The loader that the functions need, after [#warnings]; empty if the class path serves them as it is.
    Optional<FunctionsLoader> isolation() {
        return isolation;
    }

    private void addWithNamed(List<ClassPathEntry> entries, List<ClassPathEntry> all) throws IOException {
        for (ClassPathEntry entry : entries) {
            all.add(entry);
            addWithNamed(
                    entry.named().stream().filter(it -> seen.add(absolute(it))).toList(), all);
        }
    }

    private List<ClassPathEntry> usable(String property) {
        String classPath = properties.getProperty(property);
        List<ClassPathEntry> usable = new ArrayList<>();
        for (String each : classPath == null ? new String[0] : classPath.split(File.pathSeparator, -1)) {
            List<ClassPathEntry> entries = ClassPathEntry.of(each);
            if (entries.isEmpty() && !property.equals(AFTER)) {
                boolean exists = Files.isDirectory(Path.of(each.substring(0, each.length() - 1)));
                unusable(each, exists ? "matches no jar" : "is in no folder that exists");
            }
            for (ClassPathEntry entry : entries) {
                boolean isNew = seen.add(absolute(entry));
                Optional<String> problem = entry.problem();
                if (problem.isPresent()) {
                    unusable(entry.toString(), problem.get());
                } else if (isNew) {
                    usable.add(entry);
                    warnIfFolderOfJars(entry);
                }
            }
        }
        return usable;
    }

    /// A folder of functions has `META-INF`, and may have jars beside its classes.
    private void warnIfFolderOfJars(ClassPathEntry entry) {
        if (entry.isFolder()
                && !Files.exists(entry.path().resolve("META-INF"))
                && ClassPathEntry.files(entry.path(), ".jar").stream()
                        .anyMatch(jar ->
                                !properties.getProperty("java.class.path").contains(jar.toString()))) {
            warnings.add(UNUSABLE + " the class path has the folder " + entry + ", in which Java reads classes but no"
                    + " jars; for its jars, write '" + entry + "/*' with the quotes");
        }
    }

    private void unusable(String entry, String problem) {
        warnings.add(UNUSABLE + " " + entry + " of the class path " + problem
                + ", so no function is loaded from it; correct the path, or build the jar again");
    }

    private static Path absolute(ClassPathEntry entry) {
        return entry.path().toAbsolutePath().normalize();
    }
}
