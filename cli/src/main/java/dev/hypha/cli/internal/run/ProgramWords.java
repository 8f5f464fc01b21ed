package dev.hypha.cli.internal.run;

import java.nio.file.Path;
import java.util.List;

/// What follows the options of `hypha run`.
///
/// @param files one jar or folder, or source files
record ProgramWords(List<Path> files, List<String> arguments) {
    /// Sources end at the first other word. A `--` there is dropped: it lets the first argument be a `.java` file.
    static ProgramWords split(List<String> words) {
        int sources =
                (int) words.stream().takeWhile(word -> word.endsWith(".java")).count();
        int files = Math.max(1, sources);
        boolean isSeparated =
                sources > 0 && words.size() > files && words.get(files).equals("--");
        return new ProgramWords(
                words.subList(0, files).stream().map(Path::of).toList(),
                words.subList(isSeparated ? files + 1 : files, words.size()));
    }
}
