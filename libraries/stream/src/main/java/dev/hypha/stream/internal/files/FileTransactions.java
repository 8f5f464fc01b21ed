package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Publishes the results of each checkpoint as one file, without locks.
///
/// The lane's own folder has exactly one marker, an empty file whose name says which draft was committed last. A writer
/// writes a draft, and commits it by renaming the marker, which fails if another writer was faster. Whoever sees a
/// marker moves its draft to the results; that too can succeed only once. So nothing depends on the published files.
public final class FileTransactions<T> implements TransactionalSink.Transactions<T> {
    private static final String MARKER = ".marker";
    private static final String DRAFT = ".draft";

    /// The name of a draft or marker. It has the extension, because a job may resume with another format.
    private record CommitName(long number, String writer, String extension) {
        private static final Pattern NAME = Pattern.compile("([0-9]{1,18})_([0-9a-f-]+)(\\.[a-z.]+)\\.[a-z]+");

        static Stream<CommitName> among(List<String> names, String kind) {
            return names.stream()
                    .filter(name -> name.endsWith(kind))
                    .map(NAME::matcher)
                    .filter(Matcher::matches)
                    .map(name -> new CommitName(Long.parseLong(name.group(1)), name.group(2), name.group(3)));
        }

        Path in(Path folder, String kind) {
            return folder.resolve(number + "_" + writer + extension + kind);
        }
    }

    private final SinkFolder folder;
    private final String lane;
    private final LineEncoder<T> encoder;
    private final Path own;

    public FileTransactions(SinkFolder folder, String lane, LineEncoder<T> encoder) throws IOException {
        this.folder = folder;
        this.lane = lane;
        this.encoder = encoder;
        Path lanes = folder.own("lanes");
        own = lanes.resolve(lane + ".lane");
        if (!Files.isDirectory(own)) {
            create(lanes);
        }
        AppendLock.repairAbandoned(folder);
    }

    /// The folder appears together with its marker, and cannot replace one that has a marker.
    private void create(Path lanes) throws IOException {
        Path fresh = Files.createDirectory(lanes.resolve(UUID.randomUUID() + DRAFT));
        Path marker = Files.createFile(newName(0).in(fresh, MARKER));
        AtomicFiles.flushFolder(fresh);
        try {
            AtomicFiles.rename(fresh, own);
        } catch (FileSystemException e) {
            Files.delete(marker);
            Files.delete(fresh);
            if (!Files.isDirectory(own)) {
                throw e;
            }
        }
        AtomicFiles.flushFolder(lanes);
    }

    private CommitName newName(long number) {
        return new CommitName(number, UUID.randomUUID().toString(), encoder.extension());
    }

    @Override
    public long published() throws IOException {
        return settle().number;
    }

    @Override
    public void publish(long number, Iterable<T> results) throws IOException {
        CommitName last = settle();
        if (last.number >= number) {
            return;
        }
        CommitName next = newName(number);
        if (results.iterator().hasNext()) {
            write(next.in(own, DRAFT), results);
        }
        // Another writer may rename the marker first, even to a lower number than this one.
        while (last.number < number) {
            move(last.in(own, MARKER), next.in(own, MARKER));
            last = settle();
        }
    }

    private void write(Path draft, Iterable<T> results) throws IOException {
        try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
            encoder.writeFile(results, out);
            out.getFD().sync();
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
        AtomicFiles.flushFolder(own);
    }

    /// Completes the last commit, deletes the drafts that can no longer be committed, and returns the marker.
    private CommitName settle() throws IOException {
        List<String> names = SinkFolder.names(own);
        CommitName last = CommitName.among(names, MARKER)
                .max(Comparator.comparingLong(CommitName::number))
                .orElseThrow(() -> new IOException(own + " has no marker; if it was deleted, delete this folder too"));
        if (Files.exists(last.in(own, DRAFT))) {
            // The marker must be on disk before its results show, or they are published again after a power failure.
            AtomicFiles.flushFolder(own);
            move(last.in(own, DRAFT), folder.path().resolve(nameOf(lane, last.number, last.extension)));
            AtomicFiles.flushFolder(folder.path());
        }
        for (CommitName draft : CommitName.among(names, DRAFT).toList()) {
            if (draft.number <= last.number && !draft.equals(last)) {
                Files.deleteIfExists(draft.in(own, DRAFT));
            }
        }
        return last;
    }

    static String nameOf(String lane, long number, String extension) {
        return String.format(Locale.ROOT, "%s-%010d%s", lane, number, extension);
    }

    /// Renames a file, unless another writer has done so.
    private static void move(Path from, Path to) throws IOException {
        try {
            AtomicFiles.rename(from, to);
        } catch (NoSuchFileException e) {
            if (Files.exists(from)) {
                throw e;
            }
        }
    }
}
