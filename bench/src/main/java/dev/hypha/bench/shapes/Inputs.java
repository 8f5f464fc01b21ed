package dev.hypha.bench.shapes;

import dev.hypha.bench.support.Size;
import example.shapes.Work;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The inputs of some jobs. Those that read files have a folder of their name.
///
/// @param folder has these folders
/// @param jobs their names, in the order in which they run
record Inputs(Path folder, List<String> jobs) {
    private static final int ELEMENTS = Size.of(100_000, 500);
    private static final int FILES_OF_POINTS = 8;
    private static final int FILES_OF_LINES = 16;
    private static final int LINES_OF_A_FILE = Size.of(125_000, 200);
    private static final int WORDS_OF_A_LINE = 8;

    /// Writes a million points (31 MB), and two million lines (112 MB) of which half are distinct.
    static Inputs write(Path folder, List<String> jobs) throws IOException {
        if (jobs.contains("kmeans")) {
            writePoints(Files.createDirectories(folder.resolve("kmeans")));
        }
        if (jobs.contains("distinct")) {
            writeLines(Files.createDirectories(folder.resolve("distinct")));
        }
        return new Inputs(folder, jobs);
    }

    private static void writePoints(Path folder) throws IOException {
        SplittableRandom random = new SplittableRandom(7);
        for (int file = 0; file < FILES_OF_POINTS; file++) {
            try (Writer out = Files.newBufferedWriter(folder.resolve(file + ".csv"))) {
                for (int i = 1; i <= LINES_OF_A_FILE * Work.DIMENSIONS; i++) {
                    out.append(Integer.toString(random.nextInt(Work.COORDINATE_LIMIT)));
                    out.append(i % Work.DIMENSIONS == 0 ? '\n' : ',');
                }
            }
        }
    }

    private static void writeLines(Path folder) throws IOException {
        SplittableRandom random = new SplittableRandom(7);
        List<String> sixLetterWords = IntStream.range(0, 50_000)
                .mapToObj(number -> Long.toString(60_466_176L + number * 40_009L, 36))
                .toList();
        for (int file = 0; file < FILES_OF_LINES; file++) {
            try (Writer out = Files.newBufferedWriter(folder.resolve(file + ".txt"))) {
                for (int i = 0; i < LINES_OF_A_FILE; i++) {
                    long line = random.nextLong(10L * LINES_OF_A_FILE);
                    for (int word = 1; word <= WORDS_OF_A_LINE; word++) {
                        long choice = Work.mix(line * WORDS_OF_A_LINE + word, 3);
                        out.append(sixLetterWords.get(Math.floorMod(choice, sixLetterWords.size())));
                        out.append(word == WORDS_OF_A_LINE ? '\n' : ' ');
                    }
                }
            }
        }
    }

    /// What [Meter#run] takes.
    List<String> arguments() {
        return Stream.concat(Stream.of(folder.toString(), Integer.toString(ELEMENTS)), jobs.stream())
                .toList();
    }

    /// The size of a job's files, or NaN if its input comes from the caller.
    double bytesOf(String job) throws IOException {
        Path files = folder.resolve(job);
        return Files.exists(files)
                ? Work.files(files.toString()).stream()
                        .mapToLong(file -> Path.of(file).toFile().length())
                        .sum()
                : Double.NaN;
    }
}
