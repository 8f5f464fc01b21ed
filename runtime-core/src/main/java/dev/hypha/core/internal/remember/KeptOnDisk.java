package dev.hypha.core.internal.remember;

import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.PlacedFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;

/// The files of remembered results in a folder. A saved output may share its bytes with such a file, and nothing is
/// flushed, so each is checked before it is used again: by its content, or in a common folder by its size and its time.
record KeptOnDisk(Path folder, FileDigests digests) implements ResultHome.KeptFiles {
    private static final String BY_CONTENT = "1";
    private static final String BY_TIMES = "2";

    @Override
    public Mark keep(PlacedFile file, String id, String number) throws IOException {
        Path place = folder.resolve(id).resolve(number);
        NodeFolder.deleteTree(place);
        file.rememberAs(place.resolve(file.name()));
        String version = digests.isCommon(file.path()) ? BY_TIMES : BY_CONTENT;
        if (version.equals(BY_TIMES)) {
            settle(FileTree.of(file.path()));
        }
        return new Mark(version, hashOf(file.path(), version));
    }

    /// Makes sizes and times enough: no power failure changes the files, and any later write changes their times, also
    /// where these are whole seconds.
    private static void settle(FileTree tree) throws IOException {
        FileTime past = FileTime.from(Instant.now().minusSeconds(2));
        for (FileTree.Entry each : tree.entries()) {
            if (!each.isFolder()) {
                try (FileChannel file = FileChannel.open(each.path(), StandardOpenOption.WRITE)) {
                    Files.setLastModifiedTime(each.path(), past);
                    file.force(true);
                }
            }
        }
    }

    private static String hashOf(Path file, String version) throws IOException {
        FileTree tree = FileTree.of(file);
        return version.equals(BY_TIMES) ? FileDigests.ofTimes(tree) : FileDigests.of(tree);
    }

    @Override
    public Optional<FilePlace> find(Mark mark, String id, String number, String name) {
        if (!mark.version().equals(BY_CONTENT) && !mark.version().equals(BY_TIMES)) {
            throw ResultFiles.ofLaterRelease();
        }
        try {
            Path file = FileTree.within(FileTree.within(FileTree.within(folder, id), number), name);
            return hashOf(file, mark.version()).equals(mark.hash())
                    ? Optional.of(new FilePlace.OnDisk(file))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
