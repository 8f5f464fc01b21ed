package dev.hypha.core.internal.reach;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/// A jar or a folder of a class path. Not thread safe.
sealed interface Archive {
    /// The names of its files, with slashes.
    List<String> names() throws IOException;

    byte[] read(String name) throws IOException;

    /// The size and CRC-32 of a file, which a jar knows without reading it.
    long checksum(String name) throws IOException;

    default boolean hasOnlyResources() throws IOException {
        return names().stream().noneMatch(name -> name.endsWith(".class"));
    }

    record Jar(JarFile file) implements Archive {
        @Override
        public List<String> names() {
            return file.stream()
                    .filter(each -> !each.isDirectory())
                    .map(JarEntry::getName)
                    .toList();
        }

        @Override
        public byte[] read(String name) throws IOException {
            try (InputStream in = file.getInputStream(entry(name))) {
                return in.readAllBytes();
            }
        }

        @Override
        public long checksum(String name) throws IOException {
            JarEntry entry = entry(name);
            return entry.getSize() << Integer.SIZE | entry.getCrc();
        }

        @Override
        public boolean hasOnlyResources() {
            return file.stream().noneMatch(each -> each.getName().endsWith(".class"));
        }

        private JarEntry entry(String name) throws IOException {
            return Optional.ofNullable(file.getJarEntry(name))
                    .orElseThrow(() -> new NoSuchFileException(name + " in " + file.getName()));
        }
    }

    record Folder(Path path) implements Archive {
        @Override
        public List<String> names() throws IOException {
            List<String> names = new ArrayList<>();
            Files.walkFileTree(
                    path, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (attributes.isRegularFile()) {
                                names.add(path.relativize(file).toString().replace(File.separatorChar, '/'));
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            return FileVisitResult.CONTINUE; // a function cannot read it either
                        }
                    });
            return names;
        }

        @Override
        public byte[] read(String name) throws IOException {
            return Files.readAllBytes(path.resolve(name));
        }

        @Override
        public long checksum(String name) throws IOException {
            try (var in = new CheckedInputStream(Files.newInputStream(path.resolve(name)), new CRC32())) {
                return in.transferTo(OutputStream.nullOutputStream()) << Integer.SIZE
                        | in.getChecksum().getValue();
            }
        }
    }
}
