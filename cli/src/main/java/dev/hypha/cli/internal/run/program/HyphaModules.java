package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The modules of the Hypha that runs. A program gets these, whichever version of them it names.
final class HyphaModules {
    static final String GROUP = "dev.hypha";

    /// In the archive, or in a checkout.
    private static final Pattern MODULE = Pattern.compile("/dev\\.hypha\\.([^/]+?)-\\d[^/]*$|/([^/]+)/target/[^/]+$");

    private HyphaModules() {}

    static List<String> names() {
        return classPath().flatMap(HyphaModules::moduleIn).distinct().sorted().toList();
    }

    static Stream<Path> classPath() {
        return ClassPathEntry.ofThisJvm().stream()
                .map(each -> each.path().toAbsolutePath().normalize());
    }

    /// The Spring starter stores durable calls in the application's database if it finds that module, so it must not
    /// find one that the build has not named.
    static boolean maySeeDurable(Application application) {
        List<String> names = application.libraries().stream()
                .map(jar -> String.valueOf(jar.getFileName()))
                .toList();
        return names.stream().noneMatch(name -> name.startsWith("spring-boot-starter-"))
                || names.stream().anyMatch(name -> name.matches("durable-\\d.*"));
    }

    /// The entries that a program sees.
    static List<ClassPathEntry> visible(boolean withDurable) {
        return ClassPathEntry.ofThisJvm().stream()
                .filter(each -> withDurable
                        || moduleIn(each.path().toAbsolutePath()).noneMatch(name -> name.startsWith("durable")))
                .toList();
    }

    static Stream<String> moduleIn(Path entry) {
        return MODULE.matcher(entry.toString().replace('\\', '/'))
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1));
    }

    static boolean isOnClassPath(Path jar) {
        return classPath().anyMatch(jar::equals);
    }

    /// Whether a jar with Maven's name for it is one of the modules, or the API of SLF4J, which they share.
    static boolean replace(Path jar) throws IOException {
        String name = String.valueOf(jar.getFileName()).replaceFirst("-\\d.*\\.jar$", "");
        return name.equals("slf4j-api")
                || (Files.isRegularFile(jar)
                        && new Coordinates(GROUP, name, "", "", "jar").hasPomIn(jar)
                        && names().contains(name));
    }
}
