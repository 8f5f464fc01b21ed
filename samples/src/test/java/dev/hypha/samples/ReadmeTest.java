package dev.hypha.samples;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a newcomer reads first is true: the README's example is a sample, and links lead somewhere.
class ReadmeTest {
    private static final Path ROOT = Checkout.root();
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)[^)]*\\)");

    /// The tests of `distribution` run it.
    @Test
    void theExampleOfTheReadmeAndTheTutorialIsTheWholeSample() throws IOException {
        String block = "```java\n" + Files.readString(ROOT.resolve("samples/scripts/Primes.java")) + "```\n";

        assertHas(Files.readString(ROOT.resolve("README.md")), block);
        assertHas(Files.readString(ROOT.resolve("docs/tutorial.md")), block);
    }

    @Test
    void linksOfTheDocumentsLeadSomewhere() throws IOException {
        try (Stream<Path> top = Files.list(ROOT);
                Stream<Path> below = Files.walk(ROOT.resolve("docs"))) {
            Stream.concat(top, below)
                    .filter(file -> file.toString().endsWith(".md"))
                    .forEach(ReadmeTest::checkLinks);
        }
    }

    private static void checkLinks(Path file) {
        try {
            Matcher links = LINK.matcher(Files.readString(file));
            while (links.find()) {
                if (links.group(1).startsWith("http")) {
                    continue; // elsewhere, which no test depends on
                }
                Path target = file.resolveSibling(links.group(1));
                assertTrue(Files.exists(target), () -> file + " links to " + target);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
