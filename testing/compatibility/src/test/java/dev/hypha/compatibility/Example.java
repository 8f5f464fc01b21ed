package dev.hypha.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A `java` block of a document or a doc comment.
///
/// @param file the document or source file
/// @param line the number of its first line
/// @param code its lines; the dots that stand for omitted code are replaced
record Example(Path file, int line, List<String> code) {
    private static final Pattern COMMENT = Pattern.compile("^\\s*/// ?");
    private static final Pattern MEMBER = Pattern.compile("^(@(?!SuppressWarnings)|public |package ).*");

    /// Finds the examples in a file.
    static List<Example> in(Path file) throws IOException {
        boolean comments = file.toString().endsWith(".java");
        List<Example> found = new ArrayList<>();
        List<String> lines = Files.readAllLines(file);
        for (int i = 0; i < lines.size(); i++) {
            if (text(lines.get(i), comments).equals("```java")) {
                int first = i + 1;
                List<String> code = new ArrayList<>();
                for (i++; !text(lines.get(i), comments).startsWith("```"); i++) {
                    code.add(complete(text(lines.get(i), comments)));
                }
                found.add(new Example(file, first + 1, code));
            }
        }
        return found;
    }

    private static String text(String line, boolean comments) {
        return comments ? COMMENT.matcher(line).replaceFirst("") : line;
    }

    private static String complete(String line) {
        return line.strip().equals("...")
                ? ""
                : line.replace("{ ... }", "{ throw new UnsupportedOperationException(); }")
                        .replaceFirst("^package .*", "");
    }

    /// Returns the source of a class that contains the example, or of the whole file if the example has imports.
    /// The example begins on its second line.
    ///
    /// @param header the package and the imports, on one line
    String source(String header, String name) {
        if (code.stream().anyMatch(each -> each.startsWith("import "))) {
            return "package examples." + name.toLowerCase(Locale.ROOT) + ";\n"
                    + String.join("\n", code).replaceAll("(?m)^public ", "") + "\n";
        }
        String start = header + " abstract class " + name + " extends Surroundings { ";
        String text = String.join("\n", code);
        if (code.stream().anyMatch(each -> MEMBER.matcher(each).matches())) {
            return start + "\n" + text + "\n}\n";
        }
        String end = text.endsWith(";") || text.endsWith("}") ? "" : ";";
        return start + "void example() throws Exception {\n" + text + end + "\n}}\n";
    }

    /// Returns the place of a line in the file.
    ///
    /// @param sourceLine a line of [#source]
    String place(long sourceLine) {
        return file + ":" + (line + sourceLine - 2);
    }
}
