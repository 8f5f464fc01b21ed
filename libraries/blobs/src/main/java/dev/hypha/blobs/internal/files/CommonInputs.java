package dev.hypha.blobs.internal.files;

import dev.hypha.DataFile;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Gives one call the arguments that its node sees in a common folder, and lets the others travel.
final class CommonInputs implements FileCarrier.Inputs {
    private final Map<FileReference, FileSnapshot> found = new ConcurrentHashMap<>();
    private final CompletableFuture<Long> admission = new CompletableFuture<>();
    private final CompletableFuture<Void> arrival = new CompletableFuture<>();
    private FileCarrier.@Nullable Inputs travelling;
    private boolean closed;

    /// Begins to look for the files.
    ///
    /// @param fetching lets some travel
    CommonInputs(
            CommonRequests requests,
            long task,
            Set<FileReference> files,
            Function<Set<FileReference>, FileCarrier.Inputs> fetching) {
        if (requests.lastCallFoundAll) {
            admission.complete(0L); // so that the next calls need not wait for this round trip
        }
        CompletableFuture<?>[] looks = files.stream()
                .filter(file -> !file.isObject())
                .map(file -> requests.find(task, file).thenAccept(it -> it.ifPresent(seen -> found.put(file, seen))))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(looks).whenComplete((_, _) -> {
            requests.lastCallFoundAll = found.size() == files.size();
            fetchRest(files, fetching);
        });
    }

    private void fetchRest(Set<FileReference> files, Function<Set<FileReference>, FileCarrier.Inputs> fetching) {
        Set<FileReference> rest = new LinkedHashSet<>(files);
        rest.removeAll(found.keySet());
        FileCarrier.Inputs fetched;
        synchronized (this) {
            if (closed) {
                return;
            }
            fetched = fetching.apply(rest);
            travelling = fetched;
        }
        var _ = fetched.admission().thenAccept(admission::complete);
        var _ = fetched.arrival().whenComplete((_, thrown) -> {
            var _ = thrown == null ? arrival.complete(null) : arrival.completeExceptionally(thrown);
        });
    }

    private synchronized FileCarrier.Inputs travelling() {
        return Objects.requireNonNull(travelling);
    }

    @Override
    public CompletableFuture<Long> admission() {
        return admission;
    }

    @Override
    public CompletableFuture<?> arrival() {
        return arrival;
    }

    @Override
    public Map<FileReference, DataFile> open() throws IOException, InterruptedException {
        Map<FileReference, DataFile> files = new HashMap<>(travelling().open());
        for (var each : found.entrySet()) {
            Optional<Path> changed = each.getValue().changedFile();
            if (changed.isPresent()) {
                throw new FileCarrier.Trouble(
                        true, OutgoingTree.describeChange(changed.get(), "before its call began"));
            }
            files.put(each.getKey(), DataFile.of(each.getValue().tree().top().path()));
        }
        return files;
    }

    @Override
    public Optional<String> changedFile() {
        return found.values().stream()
                .flatMap(each -> changeOf(each).stream())
                .map(Path::toString)
                .findFirst()
                .or(travelling()::changedFile);
    }

    /// A new file within a folder counts too, because other calls would see it or write the same.
    private static Optional<Path> changeOf(FileSnapshot file) {
        FileTree.Entry top = file.tree().top();
        try {
            return top.isFolder()
                            && FileTree.of(top.path()).entries().size()
                                    != file.tree().entries().size()
                    ? Optional.of(top.path())
                    : file.changedFile();
        } catch (IOException e) {
            return Optional.of(top.path());
        }
    }

    @Override
    public boolean areAsOpened() {
        return found.values().stream().allMatch(each -> changeOf(each).isEmpty())
                && travelling().areAsOpened();
    }

    @Override
    public void close() {
        Optional<FileCarrier.Inputs> begun;
        synchronized (this) {
            closed = true;
            begun = Optional.ofNullable(travelling);
        }
        begun.ifPresent(FileCarrier.Inputs::close);
    }
}
