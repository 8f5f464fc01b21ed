package dev.hypha.compatibility;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// A program under `hypha run` with one local worker. The result is what it prints, and its exit code.
///
/// @param helper the package of a class that finds a file beside the program's jar
/// @param fileName that of a further file beside the sources, as a part of a URI
/// @param locale the value of `LC_ALL`
public record RunInput(Form form, String helper, String fileName, String locale, List<String> arguments, int exitCode)
        implements SeedInput {
    /// What the command line names.
    public enum Form {
        JAR,
        FOLDER_OF_SOURCES
    }

    static RunInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new RunInput(
                Draws.oneOf(random, Form.values()),
                Draws.oneOf(random, "shop.cli", "shop.util", "org.tools"),
                Draws.oneOf(random, "notes.txt", "a%20b.txt", "%C3%9Cbersicht.txt", "%E6%97%A5%E6%9C%AC.csv"),
                Draws.oneOf(random, "C", "C.UTF-8"),
                Draws.someOf(random, List.of("a b", "--help", "", "@file", "-", "--workers=3", "*")),
                Draws.oneOf(random, 0, 0, 1, 42));
    }

    @Override
    public Set<Trait> traits() {
        if (form == Form.JAR) {
            return helper.equals("shop.cli") ? Set.of() : Set.of(Trait.HELPER_ASKS_FOR_PLACE);
        }
        return locale.equals("C") && fileName.startsWith("%") ? Set.of(Trait.UNSPELLABLE_FILE_NAME) : Set.of();
    }

    @Override
    public int firstRelease() {
        return 5;
    }
}
