package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// The commands of `hypha`, of any version.
final class Commands {
    private Commands() {}

    static CommandLine of(ClassLoader loader) throws ReflectiveOperationException {
        return of(loader, List.of());
    }

    /// Only the commands that some words can mean, which are built sooner. The first release builds all.
    static CommandLine of(ClassLoader loader, List<String> words) throws ReflectiveOperationException {
        ClassPath.useCommands();
        Method commandLine = Stream.of(loader.loadClass("dev.hypha.cli.Main").getDeclaredMethods())
                .filter(method -> method.getName().equals("commandLine"))
                .max(Comparator.comparingInt(Method::getParameterCount))
                .orElseThrow();
        // The package of its parameter differs between versions.
        Method here = commandLine.getParameterTypes()[0].getDeclaredMethod("ofThisProcess");
        here.setAccessible(true);
        commandLine.setAccessible(true);
        return (CommandLine) commandLine.invoke(
                null, Arrays.copyOf(new Object[] {here.invoke(null), words}, commandLine.getParameterCount()));
    }

    /// Runs a command that must succeed.
    ///
    /// @param place the options that select the cluster
    /// @return the output of the command
    static String run(CommandLine commands, String[] place, String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(place));
        int code = commands.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
        assertEquals(0, code, () -> all + ": " + out + err);
        return out.toString();
    }
}
