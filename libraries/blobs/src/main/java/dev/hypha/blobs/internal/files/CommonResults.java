package dev.hypha.blobs.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.MachineName;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/// The private folder within a common one, to which workers write the results of a client's calls. It belongs to the
/// client, so what a killed worker has left there goes with it. Thread safe.
final class CommonResults {
    private static final Logger LOG = NodeLog.of(CommonResults.class);
    private static final int MACHINE_CHARS = 8;

    private final List<Path> parents;
    private Optional<TemporaryFolder> folder = Optional.empty();
    private boolean isChosen;

    /// Creates nothing yet.
    ///
    /// @param parents the first that can be written gets the folder
    CommonResults(List<Path> parents) {
        this.parents = parents;
    }

    /// Empty if results must travel.
    synchronized Optional<Path> path() {
        if (!isChosen) {
            isChosen = true;
            folder = choose();
        }
        try {
            return folder.isPresent() ? Optional.of(folder.get().path()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<TemporaryFolder> choose() {
        List<String> troubles = new ArrayList<>();
        for (Path parent : parents) {
            TemporaryFolder made = new TemporaryFolder(() -> parent, prefix());
            try {
                var _ = parent.toRealPath(); // a disk that is not mounted must not get a folder in its place
                var _ = made.path();
                return Optional.of(made);
            } catch (IOException e) {
                troubles.add(parent + " (" + FileTrouble.of(e) + ")");
            }
        }
        if (!troubles.isEmpty()) {
            LOG.warn(
                    "HYP-FILE-007 no folder for results can be made in {}, so they travel; also declare a common folder"
                            + " that you can write",
                    String.join(" or ", troubles));
        }
        return Optional.empty();
    }

    /// It names the machine, because a lock on a shared disk may count only there. Another machine would take a
    /// folder that is in use for that of a killed program.
    private static String prefix() {
        return FileTree.COMMON_RESULTS
                + Digest.of(ByteBuffer.wrap(MachineName.get().getBytes(UTF_8))).substring(0, MACHINE_CHARS) + "-";
    }

    synchronized void close() {
        isChosen = true;
        folder.ifPresent(TemporaryFolder::close);
    }
}
