package dev.hypha.compatibility;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// What the manual tells those who upgrade: `docs/releases.md`, and the page of each older release.
final class ReleaseNotes {
    private ReleaseNotes() {}

    /// Leaves out the changelogs of those pages, because they have no remedies.
    static String read() throws IOException {
        StringBuilder notes = new StringBuilder(Files.readString(Checkout.file("docs/releases.md")));
        try (Stream<Path> pages = Files.list(Checkout.file("docs/releases"))) {
            for (Path page : pages.sorted().toList()) {
                String text = Files.readString(page);
                notes.append(text, 0, text.indexOf("\n## Changelog\n"));
            }
        }
        return notes.toString();
    }
}
