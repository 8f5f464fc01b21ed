package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.internal.ResultLines;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Keeps the results of graph jobs out of a source that has them in a subfolder. Their lines look like edges.
final class ResultsInSources {
    private ResultsInSources() {}

    /// Results stay if the source has nothing else, or if its path or pattern names their folder.
    static List<ListedFile> leaveOut(FileSet set, List<ListedFile> files, List<String> notes) throws IOException {
        Set<String> folders = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        for (ListedFile file : files) {
            if (isPart(file) && seen.add(file.folder()) && hasMark(file)) {
                folders.add(file.folder());
            }
        }
        Predicate<ListedFile> isResult = file -> isPart(file) && folders.contains(file.folder());
        if (files.stream().allMatch(isResult)) {
            return files;
        }
        Set<String> leftOut = new HashSet<>();
        for (String folder : folders) {
            boolean isNamed = folder.isEmpty() || namesFolder(set, folder);
            notes.add(set.top() + " has the results of a graph job" + (folder.isEmpty() ? "" : " in " + folder)
                    + (isNamed
                            ? ", which are read as edges too; choose the files by a pattern, or move the sink"
                            : ", which are left out; to read them, name that folder"));
            if (!isNamed) {
                leftOut.add(folder);
            }
        }
        return files.stream()
                .filter(file -> !isResult.test(file) || !leftOut.contains(file.folder()))
                .toList();
    }

    /// For a table of a query, which would read all its files.
    static void refuseIn(String path) {
        List<String> notes = new ArrayList<>();
        try {
            FileSet set = EdgeParts.setOf(path);
            List<ListedFile> files = new ChosenFiles(set, false, _ -> true).files();
            List<ListedFile> results = new ArrayList<>(files);
            results.removeAll(new HashSet<>(leaveOut(set, files, notes)));
            if (!results.isEmpty()) {
                throw new GraphException(
                        GraphException.Kind.SOURCE,
                        path + " has the results of a graph job in "
                                + results.getFirst().folder() + ", which the query"
                                + " would read as rows; choose the files by a pattern, or move the results");
            }
        } catch (IOException e) {
            // The query meets the same error, and names the table.
        }
    }

    private static boolean namesFolder(FileSet set, String folder) {
        String name = folder.substring(folder.lastIndexOf('/') + 1);
        return set.pattern()
                .filter(pattern -> pattern.toString().contains(name))
                .isPresent();
    }

    private static boolean isPart(ListedFile file) {
        String below = file.below();
        return ResultLines.NAME
                .matcher(below.substring(below.lastIndexOf('/') + 1))
                .matches();
    }

    private static boolean hasMark(ListedFile part) throws IOException {
        return switch (part) {
            case ListedFile.Local local -> Files.exists(local.path().resolveSibling(ResultLines.LOCK));
            case ListedFile.Stored stored -> {
                ObjectPath path = stored.object().path();
                String folder = path.key().substring(0, path.key().lastIndexOf('/') + 1);
                yield ObjectStore.get()
                        .stat(new ObjectPath(path.bucket(), folder + ResultLines.OWNER))
                        .isPresent();
            }
        };
    }
}
