package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.text.TextFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The known properties of a graph's text files. Properties that are left open are detected; a file that allows
/// several interpretations is refused.
///
/// @param text characters, separators, header and decimals. For the file of vertices, only the encoding and the
///     separator apply
/// @param columns the columns of an edge's source, target and weight, by number from 1 or by name. If empty, columns
///     are found by their usual names; else the first ones are used, and all rows must have the same number of columns
/// @param vertexColumn the column of ids in the file of vertices, by number from 1 or by name; if empty, it is
///     detected as above
/// @param adjacency whether each line has a vertex and all its neighbours
public record EdgeFormat(TextFormat text, List<String> columns, Optional<String> vertexColumn, boolean adjacency) {
    /// The format with all properties left open.
    public static final EdgeFormat OPEN = new EdgeFormat(TextFormat.NUMBERS, List.of(), Optional.empty(), false);

    /// Checks the columns.
    public EdgeFormat {
        columns = columns.stream().map(String::strip).toList();
        boolean areEnough = columns.isEmpty() || columns.size() == 2 || columns.size() == 3;
        boolean areNamed = !columns.contains("") && !columns.contains("0");
        if (!areEnough || !areNamed || new HashSet<>(columns).size() < columns.size()) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "columns are those of source, target and, if there are weights, weight, by name or by number from"
                            + " 1, such as 1,2 or from,to,weight; was '" + String.join(",", columns) + "'");
        }
        if (adjacency && !columns.isEmpty()) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "adjacency is for lines of a vertex and all its neighbours, which have no columns; was given with"
                            + " columns '" + String.join(",", columns) + "'");
        }
    }

    /// A format in which only the columns are given. Other columns are ignored.
    ///
    /// @param columns the columns of source, target and, if there are weights, weight, by number from 1 or by
    ///     name
    /// @return the format
    public static EdgeFormat ofColumns(String... columns) {
        return new EdgeFormat(TextFormat.NUMBERS, List.of(columns), Optional.empty(), false);
    }
}
