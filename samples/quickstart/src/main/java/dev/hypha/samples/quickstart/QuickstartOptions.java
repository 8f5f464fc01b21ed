package dev.hypha.samples.quickstart;

import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The options of the command line; `./hypha quickstart --help` explains them.
///
/// @param input the text to count
/// @param pattern the pattern of its file names
/// @param nodes the number of workers
/// @param shardKb the size of the text of one call; 0 to choose it by the input
/// @param top the number of words to print
/// @param harm the faults of the workers during the count
/// @param keep whether workers continue to run at the end
record QuickstartOptions(Path input, String pattern, int nodes, int shardKb, int top, Harm harm, boolean keep) {
    static final int NODES_MAX = 64;

    /// The faults of the workers while they count.
    ///
    /// @param kill whether one is killed half way
    /// @param chaos whether they are killed, restarted and paused all the time
    /// @param seed determines which workers, and when
    record Harm(boolean kill, boolean chaos, long seed) {}

    private static final int SHARD_KB = 8192;

    /// A smaller input gets smaller shards, so that all workers have some.
    private static final int SHARDS_PER_NODE_MIN = 12;

    int shardBytes(Corpus corpus) {
        return 1024
                * (shardKb > 0
                        ? shardKb
                        : Math.clamp(corpus.bytes() / 1024 / nodes / SHARDS_PER_NODE_MIN, 1, SHARD_KB));
    }

    static QuickstartOptions parse(String... arguments) {
        return parse(Path.of(System.getProperty("java.home"), "lib", "src.zip"), arguments);
    }

    static QuickstartOptions parse(Path jdkSources, String... arguments) {
        Path input = jdkSources;
        String pattern = "";
        int nodes = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 4);
        int shardKb = 0;
        int top = 10;
        boolean kill = false;
        boolean chaos = false;
        long seed = 1;
        boolean keep = false;
        for (int i = 0; i < arguments.length; i++) {
            String option = arguments[i];
            switch (option) {
                case "--kill" -> kill = true;
                case "--chaos" -> chaos = true;
                case "--seed" -> seed = number(arguments, ++i, Integer.MAX_VALUE);
                case "--keep" -> keep = true;
                case "--input" -> input = Path.of(value(arguments, ++i));
                case "--pattern" -> pattern = value(arguments, ++i);
                case "--nodes" -> nodes = number(arguments, ++i, NODES_MAX);
                case "--shard-kb" -> shardKb = number(arguments, ++i, 16 * 1024);
                case "--top" -> top = number(arguments, ++i, 1000);
                default ->
                    throw new IllegalArgumentException(
                            "no option '" + option + "'; hypha quickstart --help lists them");
            }
        }
        if ((kill || chaos) && nodes < 2) {
            throw new IllegalArgumentException(
                    (kill ? "--kill" : "--chaos") + " needs at least 2 nodes: one must be left to carry on");
        }
        Optional<Path> manual = input.equals(jdkSources) && !Files.exists(input) ? manual() : Optional.empty();
        input = manual.orElse(input);

        if (!Files.exists(input)) {
            throw new IllegalArgumentException(
                    input.equals(jdkSources)
                            ? "this JDK comes without its sources: there is no " + input
                                    + ". Install them (Debian: openjdk-25-source; Temurin has them always), or count"
                                    + " something else: hypha quickstart --input DIRECTORY_OR_ZIP"
                            : "there is no " + input);
        }
        if (pattern.isEmpty()) {
            pattern = input.equals(jdkSources) ? "*.java" : manual.isPresent() ? "*.md" : "*";
        }
        return new QuickstartOptions(input, pattern, nodes, shardKb, top, new Harm(kill, chaos, seed), keep);
    }

    /// The manual of the checkout or the archive that this class is in.
    private static Optional<Path> manual() {
        URL classes =
                QuickstartOptions.class.getProtectionDomain().getCodeSource().getLocation();
        for (@Nullable Path folder = Path.of(URI.create(classes.toString()));
                folder != null;
                folder = folder.getParent()) {
            if (Files.exists(folder.resolve("docs", "semantics.md"))) {
                return Optional.of(folder.resolve("docs"));
            }
        }
        return Optional.empty();
    }

    private static String value(String[] arguments, int at) {
        if (at >= arguments.length) {
            throw new IllegalArgumentException(arguments[at - 1] + " needs a value");
        }
        return arguments[at];
    }

    private static int number(String[] arguments, int at, int max) {
        String text = value(arguments, at);
        try {
            int number = Integer.parseInt(text);
            if (number >= 1 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                arguments[at - 1] + " takes a number from 1 to " + max + ", was '" + text + "'");
    }
}
