package dev.hypha.cli.internal.run.description;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Those options of a JVM that can change what code does. Sizes of heaps, collectors and agents are not among them.
///
/// @param flags such as `--enable-preview`
/// @param properties those of `-D`
public record JvmOptions(List<String> flags, SortedMap<String, String> properties) {
    private static final Pattern FLAG =
            Pattern.compile("--enable-preview|--add-modules=(java|jdk)\\.|--add-(opens|exports)=.*=ALL-UNNAMED$|-Xss"
                    + "|-[ed]s?a\\b|-(en|dis)able(system)?assertions");

    /// Properties for the ports, streams and threads of one process.
    private static final Pattern OF_ONE_PROCESS = Pattern.compile(
            "hypha\\.|com\\.sun\\.management\\.|java\\.rmi\\.|jdk\\.(module|virtualThreadScheduler)\\.|io\\.netty\\.jfr"
                    + "|(sun\\.)?std(in|out|err)\\.encoding|java\\.(class\\.path|awt\\.headless|util\\.concurrent\\.)");

    /// Properties for the files and the network of one machine.
    private static final Pattern OF_ONE_MACHINE = Pattern.compile(
            "user\\.(dir|home|name)$|java\\.(home|net\\.|security\\.)|javax\\.net\\.|jdk\\.net\\.|sun\\.jnu\\.|maven\\."
                    + "|(https?|ftp)\\.(proxy|nonProxy)|socks(Non)?Proxy|.*\\.(tmpdir|library\\.path)$"
                    + "|(logback|log4j2?)\\.configuration|java\\.util\\.logging\\.config\\.file");

    private static final Pattern READ_AT_START = Pattern.compile("(java|jdk|sun)\\.|(file\\.encoding|line\\.separator)$"
            + "|user\\.(timezone|language|script|country|region|variant|extensions|dir|home|name)\\b");

    private static final List<String> VARIABLES = List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

    /// What the user has given this JVM, and then more. Asking the JVM takes 20 ms, and the launcher gives it none.
    public static JvmOptions ofThisJvm(List<String> more) {
        List<String> given = VARIABLES.stream().anyMatch(System.getenv()::containsKey)
                ? ManagementFactory.getRuntimeMXBean().getInputArguments()
                : List.of();
        return of(Stream.concat(given.stream(), more.stream()).toList());
    }

    /// Picks them from the arguments of `java`.
    public static JvmOptions of(List<String> arguments) {
        SortedMap<String, String> properties = new TreeMap<>();
        for (String each : arguments) {
            if (each.startsWith("-D")) {
                String[] parts = each.substring(2).split("=", 2);
                properties.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return new JvmOptions(
                        arguments.stream()
                                .filter(each -> FLAG.matcher(each).lookingAt())
                                .toList(),
                        properties)
                .only(name -> !name.isEmpty() && !OF_ONE_PROCESS.matcher(name).lookingAt());
    }

    /// Whether the JDK may read a property before any code can set it.
    public static boolean isReadAtStart(String property) {
        return READ_AT_START.matcher(property).lookingAt();
    }

    static boolean isOfOneMachine(String property) {
        return OF_ONE_MACHINE.matcher(property).lookingAt();
    }

    /// The same flags, with some of the properties.
    JvmOptions only(Predicate<String> names) {
        SortedMap<String, String> some = new TreeMap<>(properties);
        some.keySet().removeIf(names.negate());
        return new JvmOptions(flags, some);
    }

    List<String> arguments() {
        List<String> arguments = new ArrayList<>(flags);
        properties.forEach((name, value) -> arguments.add("-D" + name + "=" + value));
        return arguments;
    }
}
