package dev.hypha.blobs.internal.files;

import dev.hypha.DataFile;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// Gives one call its arguments, each in a folder that no other call has.
final class CallInputs implements FileCarrier.Inputs {
    private record Opened(StoredTree tree, Path top) {}

    private final InputStore store;
    private final FileDisk disk;
    private final Map<FileReference, Opened> opened = new ConcurrentHashMap<>();
    private final Queue<Path> folders = new ConcurrentLinkedQueue<>();
    private volatile Claim claim;

    CallInputs(InputStore store, FileDisk disk, Claim claim) {
        this.store = store;
        this.disk = disk;
        this.claim = claim;
    }

    @Override
    public CompletableFuture<Long> admission() {
        return claim.admission;
    }

    @Override
    public CompletableFuture<?> arrival() {
        return claim.arrival;
    }

    @Override
    public Map<FileReference, DataFile> open() throws IOException, InterruptedException {
        while (!openAll()) { // another call has changed one while this one waited
            Claim damaged = claim;
            claim = store.claim(damaged.source, damaged.task, damaged.files, true);
            store.release(damaged);
        }
        Map<FileReference, DataFile> files = new HashMap<>();
        opened.forEach((file, own) -> files.put(file, DataFile.of(own.top)));
        return files;
    }

    private boolean openAll() throws IOException, InterruptedException {
        for (var each : arrived().entrySet()) {
            FileReference file = each.getKey();
            StoredTree tree = each.getValue();
            @Nullable Opened before = opened.get(file);
            if (before == null || !before.tree.equals(tree)) {
                Optional<Path> top = tree.open(() -> newFolder().resolve(file.name()));
                if (top.isEmpty()) {
                    return false;
                }
                opened.put(file, new Opened(tree, top.get()));
            }
        }
        return true;
    }

    private Map<FileReference, StoredTree> arrived() throws IOException, InterruptedException {
        try {
            return claim.arrival.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        }
    }

    private Path newFolder() throws IOException {
        Path made = Files.createDirectory(disk.newPath());
        folders.add(made);
        return made;
    }

    @Override
    public Optional<String> changedFile() {
        return opened.entrySet().stream()
                .filter(each -> each.getValue().tree.wasOverwritten())
                .map(each -> each.getKey().name())
                .findFirst();
    }

    @Override
    public boolean areAsOpened() {
        return opened.values().stream().allMatch(each -> each.tree.isWholeAt(each.top));
    }

    @Override
    public void close() {
        folders.forEach(TemporaryFolder::delete);
        if (!claim.files.isEmpty()) {
            store.release(claim);
        }
    }
}
