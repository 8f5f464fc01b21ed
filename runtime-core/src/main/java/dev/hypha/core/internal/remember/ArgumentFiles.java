package dev.hypha.core.internal.remember;

import dev.hypha.DataFile;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.ObjectFile;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Writes the files in one call's arguments as all that its function can see of them: their names and their content.
final class ArgumentFiles implements DataFiles.Form {
    private final FileDigests digests;

    /// Whether each file is still the one that was hashed.
    private final List<BooleanSupplier> checks = new ArrayList<>();

    private boolean hasUnreadable;

    ArgumentFiles(FileDigests digests) {
        this.digests = digests;
    }

    @Override
    public String write(DataFile file) {
        try {
            if (DataFiles.placedOf(file).place() instanceof ObjectFile object) {
                StoredObject version = object.version();
                checks.add(() -> object.wasLast(version));
                return FileDigests.of(version) + " " + file.name();
            }
            FileSnapshot snapshot = FileSnapshot.of(file.path());
            checks.add(() -> snapshot.changedFile().isEmpty());
            return digests.of(snapshot) + " " + file.name();
        } catch (IOException e) {
            hasUnreadable = true;
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public DataFile read(String text) {
        throw new UnsupportedOperationException("this form is only hashed");
    }

    boolean hasUnreadable() {
        return hasUnreadable;
    }

    boolean hasChanged() {
        return !checks.stream().allMatch(BooleanSupplier::getAsBoolean);
    }
}
