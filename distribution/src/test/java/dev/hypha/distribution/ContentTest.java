package dev.hypha.distribution;

import static dev.hypha.distribution.Programs.HOME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The archive's manual is right where it lies, and its licences cover all that it ships.
class ContentTest {
    private static final Set<String> ONLY_IN_CHECKOUT = Set.of("bench", "soak", "trial", "simulate", "lab", "docs");

    /// A link of the manual can name any file of the checkout.
    @BeforeAll
    static void dependOnAllFiles() {
        Checkout.root();
    }

    @Test
    void noLinkIsDead() throws IOException {
        List<String> dead = new ArrayList<>();
        int links = 0;
        for (Path page : files(HOME, ".md")) {
            String prose = Files.readString(page).replaceAll("(?s)```.*?```", "");
            for (String target : matches("]\\(([^)#:]+)[#)]", prose)) {
                links++;
                Path file = page.resolveSibling(target).normalize();
                if (!file.startsWith(HOME) || !Files.exists(file)) {
                    dead.add(HOME.relativize(page) + ": " + target);
                }
            }
        }
        assertTrue(links > 300, "too few links to be all: " + links);
        assertEquals(List.of(), dead);
    }

    @Test
    void commandsAreTheArchivesOrAreSaidToNeedACheckout() throws IOException {
        for (Path page : Stream.concat(files(HOME, ".md").stream(), files(HOME, ".yaml").stream())
                .toList()) {
            String text = Files.readString(page);
            for (String command : matches("\\./hypha ([a-z]+)", text)) {
                assertTrue(ONLY_IN_CHECKOUT.contains(command), page + " has ./hypha " + command);
                assertTrue(text.contains(Manual.NOTE), page + " lacks the note");
            }
            for (String command : matches("bin/hypha ([a-z]+)", text)) {
                assertTrue(!ONLY_IN_CHECKOUT.contains(command), page + " has bin/hypha " + command);
            }
        }
        String spring = Programs.page("docs/spring-boot.md");
        assertTrue(spring.contains("](../integrations/spring-boot-starter/src/shop)"), "the example stays a link");
    }

    @Test
    void everyJarHasALicenceWhoseTextIsThere() throws IOException {
        List<String> rows = Files.readAllLines(HOME.resolve("licenses/README.md"));
        List<Path> jars = files(HOME.resolve("lib"), ".jar").stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("dev.hypha."))
                .toList();
        assertTrue(jars.size() > 50, jars::toString);
        for (Path jar : jars) {
            List<String> texts = rows.stream()
                    .filter(row -> row.startsWith("| `" + jar.getFileName() + "`"))
                    .flatMap(row -> matches("\\((texts/[^)]+)\\)", row).stream())
                    .toList();
            assertTrue(!texts.isEmpty(), jar + " has no licence");
            for (String text : texts) {
                assertTrue(Files.size(HOME.resolve("licenses/" + text)) > 500, text);
            }
        }
        assertTrue(Files.readString(HOME.resolve("NOTICE")).contains("Apache Kafka"));
    }

    @Test
    void everyScriptOfOthersInTheConsoleHasItsLicence() throws IOException {
        String headings = String.join(" ", matches("==== (.*)", Files.readString(HOME.resolve("licenses/console.txt"))))
                .toLowerCase(Locale.ROOT);
        List<Path> scripts = files(Checkout.file("console/src/main/resources/dev/hypha/console/web/vendor"), "s");
        assertTrue(scripts.size() >= 5, scripts::toString);
        for (Path script : scripts) {
            String name = script.getFileName().toString();
            assertTrue(headings.contains("/" + name.substring(0, name.indexOf('.') + 1)), name);
        }
    }

    @Test
    void theBuildFailsForWhatNobodyHasWrittenDown(@TempDir Path home) throws IOException {
        Files.createDirectories(home.resolve("licenses/texts"));
        Files.writeString(home.resolve("licenses/texts/MIT.txt"), "");
        Files.writeString(home.resolve("licenses/notices.md"), "## org.gone\n");
        try (ZipOutputStream zip = new ZipOutputStream(
                Files.newOutputStream(Files.createDirectory(home.resolve("lib")).resolve("org.new-1-linux.jar")))) {
            zip.putNextEntry(new ZipEntry("libnew.so"));
        }
        Path list = Files.writeString(home.resolve("list"), "org.new-1\tNew\t\tMIT\tUnknown license\n");

        String problems = assertThrows(IllegalStateException.class, () -> new Licenses(home).write(list))
                .getMessage();

        for (String part : List.of("native or relocated", "'Unknown license'", "the holder", "section org.gone")) {
            assertTrue(problems.contains(part), problems);
        }
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending) && Files.isRegularFile(file))
                    .toList();
        }
    }
}
