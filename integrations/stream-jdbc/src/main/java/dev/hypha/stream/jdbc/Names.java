package dev.hypha.stream.jdbc;

import dev.hypha.text.Options;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Matches the names of fields and columns, so that `window.start`, `windowStart` and `window_start` are the same.
final class Names {
    private Names() {}

    /// The candidate with exactly this name, or else the only one with a similar name.
    static <T> Optional<T> find(Collection<T> candidates, Function<T, String> name, String wanted) {
        List<T> similar = candidates.stream()
                .filter(each -> bare(name.apply(each)).equals(bare(wanted)))
                .toList();
        return similar.stream()
                .filter(each -> similar.size() == 1 || name.apply(each).equals(wanted))
                .findFirst();
    }

    private static String bare(String name) {
        return Options.bare(name).replaceAll("[. \"]", "");
    }
}
