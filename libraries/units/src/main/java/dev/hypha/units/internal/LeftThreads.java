package dev.hypha.units.internal;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the threads that keep the classes of a closed unit in memory.
final class LeftThreads {
    private static final Pattern THREAD = Pattern.compile("#(\\d+) \"(.*)\" virtual.*");

    /// These may start within the first call that needs them.
    private static final Pattern NOT_OF_UNITS =
            Pattern.compile("(hypha-|fory-|ForkJoinPool|VirtualThread|process reaper).*");

    private LeftThreads() {}

    /// Returns their names. Threads of Hypha, Fory and the JDK that have only inherited the loader, or a child of it,
    /// lose that instead.
    static List<String> of(ClassLoader classes) {
        String frame = classes.getName() + "/";
        Set<String> names = new TreeSet<>(virtualThreadsIn(frame));
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            boolean hasInherited = Stream.iterate(
                            thread.getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                    .anyMatch(classes::equals);
            if (Stream.of(stack).anyMatch(each -> classes.getName().equals(each.getClassLoaderName()))
                    || (hasInherited && !NOT_OF_UNITS.matcher(thread.getName()).matches())) {
                names.add(thread.getName());
            } else if (hasInherited) {
                thread.setContextClassLoader(LeftThreads.class.getClassLoader());
            }
        });
        return List.copyOf(names);
    }

    /// Only a dump lists virtual threads.
    private static List<String> virtualThreadsIn(String frame) {
        List<String> names = new ArrayList<>();
        try {
            Path folder = Files.createTempDirectory("hypha-threads");
            try {
                Path dump = folder.resolve("dump").toAbsolutePath();
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
                Optional<String> thread = Optional.empty();
                for (String line : Files.readAllLines(dump)) {
                    if (line.startsWith("#")) {
                        Matcher head = THREAD.matcher(line);
                        thread = head.matches()
                                ? Optional.of(head.group(2).isEmpty() ? "#" + head.group(1) : head.group(2))
                                : Optional.empty();
                    } else if (line.contains(" " + frame)) {
                        thread.ifPresent(names::add);
                    }
                }
            } finally {
                UnitFolder.delete(folder);
            }
        } catch (IOException e) {
            // The platform threads are named nevertheless.
        }
        return names;
    }
}
