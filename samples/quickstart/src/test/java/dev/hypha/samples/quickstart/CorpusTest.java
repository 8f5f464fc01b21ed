package dev.hypha.samples.quickstart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CorpusTest {
    private static final String TEXT = "Größe und größe,\n日本語の文 a bc  Donaudampfschiff\r\nend";

    @Test
    void theWordsAreTheSameWhereverShardsAreCut(@TempDir Path folder) throws IOException {
        Path zip = folder.resolve("all.zip");
        try (FileSystem entries = FileSystems.newFileSystem(zip, Map.of("create", true))) {
            for (Path each : List.of(folder, entries.getPath("/"))) {
                Files.writeString(each.resolve("a b.txt"), TEXT);
                Files.writeString(each.resolve("empty.txt"), "");
                Files.writeString(Files.createDirectory(each.resolve("more")).resolve("c.txt"), TEXT);
            }
        }
        for (Path source : List.of(folder, zip)) {
            Corpus corpus = Corpus.of(source, "*.txt");
            for (int bytes = 1; bytes <= corpus.bytes(); bytes++) {
                Map<String, Long> words = new HashMap<>();
                corpus.shards(bytes)
                        .forEach(shard -> ShardCounter.words(shard)
                                .forEach((word, count) -> words.merge(word, count, Long::sum)));
                assertEquals(ShardCounter.words(TEXT + " " + TEXT), words, source + " in shards of " + bytes);
            }
        }
    }
}
