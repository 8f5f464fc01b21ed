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

    /// `TranscodeTest` of `distribution` runs it.
    @Test
    void theExampleOfTheReadmeIsTheWholeSample() throws IOException {
        String sample = Files.readString(ROOT.resolve("samples/scripts/Transcode.java"));

        assertHas(Files.readString(ROOT.resolve("README.md")), blockOf(sample));
    }

    /// `TutorialTest` of `distribution` runs it.
    @Test
    void theExampleOfTheTutorialIsTheWholeSample() throws IOException {
        String sample = Files.readString(ROOT.resolve("samples/scripts/Primes.java"));

        assertHas(Files.readString(ROOT.resolve("docs/tutorial.md")), blockOf(sample));
    }

    private static String blockOf(String code) {
        return "```java\n" + code + "```\n";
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
