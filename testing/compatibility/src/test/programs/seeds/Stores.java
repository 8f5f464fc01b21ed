package seeds;

import module java.base;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.compatibility.SeedInput;
import dev.hypha.compatibility.StoreInput;

/// Adds pieces to a store, and tells which of all pieces other users can read.
final class Stores {
    static String run(StoreInput input, String option, Path folder) throws IOException {
        Path top = folder.resolve("store");
        if (option.equals(SeedInput.BEGIN)) {
            save(top, input.earlierScopes(), 1, input.bytes());
            if (input.start() == StoreInput.Start.CLOSED_STORE) {
                for (Path each : all(top)) {
                    Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-x---"));
                }
            }
            return "";
        }
        if (input.start() == StoreInput.Start.EMPTY_FOLDER) {
            Files.createDirectory(top);
        }
        save(top, input.scopes(), 2, input.bytes());
        StringBuilder result = new StringBuilder();
        for (Path each : all(top)) {
            if (Files.isRegularFile(each) && !each.getParent().equals(top)) {
                result.append(top.relativize(each) + (isOpen(each, top) ? " is open\n" : " is closed\n"));
                Files.delete(each); // those of 500 seeds are large
            }
        }
        return result.toString();
    }

    private static void save(Path top, List<String> scopes, int number, int bytes) {
        try (FileCheckpointStore store = FileCheckpointStore.open(top)) {
            scopes.forEach(each -> store.save(new CheckpointKey(each, number, "part"), ByteBuffer.allocate(bytes)));
        }
    }

    private static List<Path> all(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.sorted().toList();
        }
    }

    private static boolean isOpen(Path path, Path top) throws IOException {
        return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)
                && (path.equals(top) || isOpen(path.getParent(), top));
    }
}
