package dev.hypha.core.internal.remember;

import dev.hypha.DataFile;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.PlacedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/// Writes the files of one remembered result: for each the version of its mark, the result's id, its number, its hash
/// and its name.
final class ResultFiles implements DataFiles.Form {
    private final ResultHome.KeptFiles kept;
    private final ResultKey key;
    private final Map<DataFile, String> written = new HashMap<>();
    private boolean hasDamaged;

    ResultFiles(ResultHome.KeptFiles kept, ResultKey key) {
        this.kept = kept;
        this.key = key;
    }

    static IllegalStateException ofLaterRelease() {
        return new IllegalStateException("a later release has stored their files");
    }

    /// The same for each run of the call, so that its files replace those that a killed program has left.
    private String id() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(key.call().high())
                + hex.toHexDigits(key.call().low())
                + hex.toHexDigits(key.fingerprint());
    }

    @Override
    public String write(DataFile file) {
        return written.computeIfAbsent(file, _ -> keep(file, Integer.toString(written.size())));
    }

    private String keep(DataFile file, String number) {
        try {
            var mark = kept.keep(DataFiles.placedOf(file), id(), number);
            return String.join(" ", mark.version(), id(), number, mark.hash(), file.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public DataFile read(String text) {
        String[] fields = text.split(" ", 5);
        if (fields.length < 5) {
            throw ofLaterRelease();
        }
        String name = fields[4];
        try {
            Optional<FilePlace> place =
                    kept.find(new ResultHome.KeptFiles.Mark(fields[0], fields[3]), fields[1], fields[2], name);
            hasDamaged |= place.isEmpty();
            return DataFiles.of(
                    PlacedFile.ofRemembered(name, place.orElseThrow(() -> new IOException(name + " was changed"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether a file was changed or deleted since it was stored.
    boolean hasDamaged() {
        return hasDamaged;
    }
}
