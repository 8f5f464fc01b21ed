package dev.hypha.testkit.internal;

import java.io.IOException;
import java.nio.file.Files;

/// Reads `docs/teams.md` for the tests of rights, so that they test the policy that users copy.
public final class TeamsGuide {
    private static final String OPENING = "```yaml\n";

    private TeamsGuide() {}

    /// The policy for two teams, as printed. It ends with its list of rules, so a test can append more.
    public static String policy() throws IOException {
        String page = Files.readString(Checkout.file("docs/teams.md")).replace("\r\n", "\n");
        int start = page.indexOf(OPENING) + OPENING.length();
        return page.substring(start, page.indexOf("```", start));
    }
}
