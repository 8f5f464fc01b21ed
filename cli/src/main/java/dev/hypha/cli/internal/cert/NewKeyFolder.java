package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.join.MemberCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for the folder of a new key, and whether it may replace another key.
public final class NewKeyFolder {
    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the files (default: a folder NAME).")
    private @Nullable Path out;

    @Option(names = "--force", description = "Replace existing files.")
    private boolean force;

    /// Returns the folder for a member, after checking that no key would be replaced without `--force`.
    ///
    /// @param name the member's name, and the folder's unless `--out` names another
    public Path of(Surroundings surroundings, String name) {
        Path folder = out == null ? surroundings.folder().resolve(name) : out;
        Path key = folder.resolve(MemberCredentials.KEY_FILE);
        if (!force && Files.exists(key)) {
            throw new SecurityRefusal(
                    "HYP-SEC-021",
                    key + " already exists; name another folder with --out, or replace the key" + " with --force");
        }
        return folder;
    }
}
