package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.FileCheckpointStore;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Remembered results in a folder of this machine.
record FolderHome(Path folder) implements ResultHome {
    @Override
    public ResultHome normalized() {
        return new FolderHome(folder.toAbsolutePath().normalize());
    }

    @Override
    public boolean isGone() {
        return !Files.exists(folder);
    }

    @Override
    public Pieces pieces() {
        return new PiecesOnDisk(folder, FileCheckpointStore.open(folder));
    }

    @Override
    public KeptFiles files(FileDigests digests) {
        return new KeptOnDisk(folder.toAbsolutePath().resolve(KeptFiles.FOLDER), digests);
    }

    @Override
    public String toString() {
        return folder.toString();
    }

    private record PiecesOnDisk(Path folder, FileCheckpointStore store) implements Pieces {
        @Override
        public int batchSize() {
            return 1;
        }

        @Override
        public List<Long> changeTimes() {
            return Stream.of(ResultPiece.FIRST_SCOPE, ResultPiece.SCOPE)
                    .map(scope -> folder.resolve(scope).toFile().lastModified())
                    .toList();
        }

        @Override
        public void save(CheckpointKey piece, ByteBuffer content) {
            store.save(piece, content);
        }

        @Override
        public Optional<byte[]> load(CheckpointKey piece, int position, int length) {
            return store.loadUnchecked(piece, position, length);
        }
    }
}
