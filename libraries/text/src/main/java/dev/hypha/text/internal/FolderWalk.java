package dev.hypha.text.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Consumer;

/// Finds the files of a [FileSet] on this machine.
final class FolderWalk extends SimpleFileVisitor<Path> {
    private final Path top;
    private final FileChoice choice;
    private final TableLogs logs;
    private final Consumer<ListedFile> receiver;

    FolderWalk(Path top, FileChoice choice, TableLogs logs, Consumer<ListedFile> receiver) {
        this.top = top;
        this.choice = choice;
        this.logs = logs;
        this.receiver = receiver;
    }

    private String below(Path path) {
        return top.relativize(path).toString().replace(File.separatorChar, '/');
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        logs.noticeFolder(below(folder));
        return folder.equals(top) || choice.enters(below(folder))
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (attributes.isOther() && file.equals(top)) {
            throw new FileSet.Refusal(top + " is a pipe or a device; save its content to a file");
        } else if (attributes.isRegularFile() && attributes.size() > 0 && choice.takes(below(file))) {
            Path real = file.toRealPath();
            if (!real.startsWith(top)) { // whoever can write into the folder could offer any file of the node
                throw new FileSet.Refusal(file + " is a link that leads out of " + top
                        + "; make its target a table of its own, or copy it");
            }
            receiver.accept(new ListedFile.Local(below(file), real, attributes));
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (file.equals(top) || (Files.isDirectory(file) ? choice.enters(below(file)) : choice.takes(below(file)))) {
            throw failure;
        }
        return FileVisitResult.CONTINUE;
    }
}
