package dev.hypha.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The manual keeps the outline of `docs/README.md`, stays short enough to be read, and describes today's product.
class ManualOutlineTest {
    private static final Path DOCS = Checkout.file("docs");
    private static final Path INDEX = DOCS.resolve("README.md");
    private static final Pattern PAGE = Pattern.compile("]\\(([\\w-]+\\.md)\\)");
    private static final Pattern HISTORY = Pattern.compile(
            "(?i)\\b(first|second|third|fourth|fifth|sixth|earlier)\\s+((two|three|four)\\s+)?releases?\\b");

    @Test
    void theIndexListsEveryPage() throws IOException {
        Set<Path> unlisted = pagesIn(DOCS);
        unlisted.removeAll(listedUnder("Start", "Calls", "Libraries", "Operate", "Reference", "Internals"));
        assertEquals(Set.of(INDEX), unlisted);
    }

    @Test
    void thePageOfReleasesAndTheChangelogLinkToEachOlderRelease() throws IOException {
        for (Path list : List.of(DOCS.resolve("releases.md"), Checkout.file("CHANGELOG.md"))) {
            String text = Files.readString(list);
            for (Path page : pagesIn(DOCS.resolve("releases"))) {
                assertTrue(text.contains("releases/" + page.getFileName()), list + " has no link to " + page);
            }
        }
    }

    @Test
    void noGuideHasOver20Kilobytes() throws IOException {
        Set<Path> guides = pagesIn(DOCS);
        guides.removeAll(listedUnder("Reference", "Internals"));
        for (Path guide : guides) {
            long bytes = Files.size(guide);
            assertTrue(bytes <= 20_000, guide + ": " + bytes + " bytes, but at most 20000; cut what is said twice");
        }
    }

    @Test
    void onlyThePageOfReleasesAndTheInternalsTellHistory() throws IOException {
        Set<Path> pages = pagesIn(DOCS);
        pages.addAll(pagesIn(DOCS.resolve("errors")));
        pages.removeAll(listedUnder("Internals"));
        List<String> telling = new ArrayList<>();
        for (Path page : pages) {
            if (HISTORY.matcher(Files.readString(page)).find()) {
                telling.add(page.getFileName().toString());
            }
        }
        assertEquals(List.of("releases.md"), telling, "move what concerns older releases to releases.md");
    }

    private static Set<Path> pagesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".md")).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Set<Path> listedUnder(String... parts) throws IOException {
        Set<Path> pages = new TreeSet<>();
        for (String part : parts) {
            List<Path> listed = Files.readAllLines(INDEX).stream()
                    .dropWhile(line -> !line.equals("## " + part))
                    .skip(1)
                    .takeWhile(line -> !line.startsWith("## "))
                    .flatMap(line -> PAGE.matcher(line).results())
                    .map(link -> DOCS.resolve(link.group(1)))
                    .toList();
            assertFalse(listed.isEmpty(), "docs/README.md lists no page under " + part);
            pages.addAll(listed);
        }
        return pages;
    }
}
