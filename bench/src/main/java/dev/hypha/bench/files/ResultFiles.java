package dev.hypha.bench.files;

import dev.hypha.spi.StableHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/// What an engine has written.
///
/// @param lines the number of lines
/// @param hash of the lines, whatever their order
public record ResultFiles(long lines, long hash) {
    /// Reads all files below a folder, except those that Hypha's sink keeps for itself.
    public static ResultFiles below(Path folder) throws IOException {
        LongSummaryStatistics hashes = new LongSummaryStatistics();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> !each.startsWith(folder.resolve(".hypha")))
                    .toList()) {
                try (Stream<String> lines = Files.lines(file)) {
                    lines.mapToLong(StableHash::of).forEach(hashes);
                }
            }
        }
        return new ResultFiles(hashes.getCount(), hashes.getSum());
    }
}
