package dev.hypha.samples.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.Window;
import dev.hypha.stream.spi.EventJson;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// How the results of [ViewsByPage] differ from those of a plain loop.
record Comparison(int expected, long missing, long wrong, long repeated) {
    static Comparison of(Set<Count<String, Window>> expected, List<String> lines) {
        EventJson<Count<String, Window>> json =
                new EventJson<>(DataType.of(Count.class, DataType.of(String.class), DataType.of(Window.class)));
        Set<Count<String, Window>> different = lines.stream()
                .map(line -> line.getBytes(UTF_8))
                .map(line -> json.read(line, 0, line.length))
                .collect(Collectors.toSet());
        long right = different.stream().filter(expected::contains).count();
        return new Comparison(
                expected.size(), expected.size() - right, different.size() - right, lines.size() - different.size());
    }

    /// Prints it, and returns whether each result is there once.
    boolean print() {
        System.out.println(expected + " counts by a plain loop: " + missing + " missing, " + wrong + " wrong, "
                + repeated + " repeated");
        return missing + wrong + repeated == 0;
    }
}
