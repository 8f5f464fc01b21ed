package dev.hypha.wasm.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.wasm.WasmException;
import io.roastedroot.zerofs.Configuration;
import io.roastedroot.zerofs.ZeroFs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that a module may read, in a file system in memory. No path in it leads to the node's disk.
public final class GrantedFolder implements AutoCloseable {
    static final String PATH = "/data";

    private static final long BYTES_MAX = 64 << 20;
    private static final int FILES_MAX = 5000;

    private final FileSystem files = ZeroFs.newFileSystem(
            Configuration.unix().toBuilder().setAttributeViews("unix").build());

    private GrantedFolder() {}

    /// Lists the files of a folder of this machine, each with its path within the folder.
    ///
    /// @throws WasmException if it cannot be read, or is too large
    public static List<Map.Entry<String, Path>> list(Path folder) {
        List<Map.Entry<String, Path>> found = new ArrayList<>();
        try {
            Path root = folder.toRealPath();
            if (!Files.isDirectory(root)) {
                throw new IOException("it is no folder");
            }
            try (Stream<Path> all = Files.walk(root)) {
                for (Path each : all.filter(Files::isRegularFile)
                        .limit(FILES_MAX + 1)
                        .sorted()
                        .toList()) {
                    Path real = each.toRealPath();
                    if (real.startsWith(root)) {
                        found.add(Map.entry(root.relativize(each).toString().replace(File.separatorChar, '/'), real));
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new WasmException("HYP-WASM-001 the folder " + folder + " cannot be read: "
                    + (e instanceof IOException cause ? FileTrouble.of(cause) : e.getMessage()));
        }
        checkSize(found);
        return found;
    }

    private static void checkSize(List<Map.Entry<String, Path>> files) {
        if (files.size() > FILES_MAX
                || files.stream()
                                .mapToLong(each -> each.getValue().toFile().length())
                                .sum()
                        > BYTES_MAX) {
            throw new WasmException("HYP-WASM-001 the folder of a module has at most " + FILES_MAX + " files and "
                    + BYTES_MAX + " bytes, as each worker keeps it in memory; pass more as input");
        }
    }

    static GrantedFolder copyOf(List<Map.Entry<String, Path>> named) {
        checkSize(named);
        GrantedFolder folder = new GrantedFolder();
        try {
            Files.createDirectories(folder.root());
            for (Map.Entry<String, Path> each : named) {
                Path copy = folder.root().resolve(each.getKey());
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(each.getValue()));
            }
            return folder;
        } catch (IOException e) {
            folder.close();
            throw new WasmException("HYP-WASM-001 the folder of the module cannot be copied: " + FileTrouble.of(e));
        }
    }

    Path root() {
        return files.getPath(PATH);
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
