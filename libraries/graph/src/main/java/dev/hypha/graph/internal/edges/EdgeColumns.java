package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.text.TextRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The columns in which a row has the parts of an edge.
///
/// @param source the column of its source
/// @param target the column of its target
/// @param weight the column of its weight, or [#NONE]
/// @param type the column that says `Directed` or `Undirected`, as Gephi writes it, or [#NONE]
/// @param width the number of columns of a row
/// @param isNamed whether the job or the header names these columns, so that others have another meaning
record EdgeColumns(int source, int target, int weight, int type, int width, boolean isNamed) {
    static final int NONE = -1;

    private static final Set<String> SOURCES =
            Set.of("source", "sourceid", "src", "from", "fromid", "fromnode", "fromnodeid", "startid");
    private static final Set<String> TARGETS = Set.of(
            "target", "targetid", "tgt", "dst", "dest", "destination", "to", "toid", "tonode", "tonodeid", "endid");
    private static final Set<String> WEIGHTS = Set.of("weight", "weights");
    private static final Set<String> TYPES = Set.of("type");
    private static final Set<String> VERTICES = Set.of("id", "vertex", "vertexid", "node", "nodeid");

    /// Finds the columns by the option `columns`, by the header's names, or from the left.
    static EdgeColumns of(TextRows rows, List<String> columns, boolean isWeighted) {
        List<String> header = rows.header();
        if (!columns.isEmpty()) {
            if (isWeighted && columns.size() < 3) {
                throw unclear(rows, "`columns` names no column of weights, and graph.weighted is true");
            }
            int weight = isWeighted ? find(rows, columns.get(2)) : NONE;
            return new EdgeColumns(
                    find(rows, columns.get(0)), find(rows, columns.get(1)), weight, NONE, header.size(), true);
        }
        Optional<Integer> source = find(rows, SOURCES);
        Optional<Integer> target = find(rows, TARGETS);
        if (source.isPresent() && target.isPresent()) {
            Optional<Integer> weight = isWeighted ? find(rows, WEIGHTS) : Optional.of(NONE);
            int type = find(rows, TYPES).orElse(NONE);
            return new EdgeColumns(
                    source.get(),
                    target.get(),
                    weight.orElseThrow(() -> unclear(rows, "none is called weight, and graph.weighted is true")),
                    type,
                    header.size(),
                    true);
        } else if (source.isPresent() || target.isPresent()) {
            throw unclear(rows, "only one end of edges has a name that is known");
        }
        return firstColumns(isWeighted);
    }

    /// Whether a row of two numbers is a whole edge, from the first to the second.
    boolean areEnds() {
        return source == 0 && target == 1 && weight == NONE && type == NONE && width != 1;
    }

    /// Whether a row has the names of both ends of edges: the usual ones, or those of the option `columns`.
    static boolean areNamedBy(List<String> row, List<String> columns) {
        Set<String> names = row.stream().map(EdgeColumns::bare).collect(Collectors.toSet());
        boolean hasChosen = !columns.isEmpty()
                && columns.stream()
                        .map(EdgeColumns::bare)
                        .allMatch(name -> !name.matches("[0-9]*") && names.contains(name));
        return hasChosen || (!Collections.disjoint(names, SOURCES) && !Collections.disjoint(names, TARGETS));
    }

    /// Whether a row has the name of the column of ids in a file of vertices.
    static boolean nameVertices(List<String> row, Optional<String> column) {
        Set<String> names = column.map(EdgeColumns::bare)
                .filter(name -> !name.matches("[0-9]*"))
                .map(Set::of)
                .orElse(VERTICES);
        return row.stream().map(EdgeColumns::bare).anyMatch(names::contains);
    }

    /// The columns of a table that has just one of each usual name.
    static Optional<EdgeColumns> ofUsualNames(List<String> header, boolean isWeighted) {
        List<Integer> sources = matching(header, SOURCES);
        List<Integer> targets = matching(header, TARGETS);
        List<Integer> weights = isWeighted ? matching(header, WEIGHTS) : List.of(NONE);
        if (sources.size() != 1 || targets.size() != 1) {
            return Optional.empty();
        } else if (weights.isEmpty() && header.size() == 3) {
            weights = List.of(3 - sources.getFirst() - targets.getFirst());
        }
        return weights.size() == 1
                ? Optional.of(new EdgeColumns(
                        sources.getFirst(), targets.getFirst(), weights.getFirst(), NONE, header.size(), true))
                : Optional.empty();
    }

    /// Whether the usual names in a header, if any, stand in the order of source, target and weight.
    static boolean areInUsualOrder(List<String> header) {
        List<Set<String>> names = List.of(SOURCES, TARGETS, WEIGHTS);
        return IntStream.range(0, names.size())
                .allMatch(place -> matching(header, names.get(place)).stream().allMatch(found -> found == place));
    }

    private static List<Integer> matching(List<String> header, Set<String> names) {
        return IntStream.range(0, header.size())
                .filter(each -> names.contains(bare(header.get(each))))
                .boxed()
                .toList();
    }

    private static String bare(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}0-9]", "");
    }

    /// Source, target and perhaps the weight, in this order.
    static EdgeColumns firstColumns(boolean isWeighted) {
        return new EdgeColumns(0, 1, isWeighted ? 2 : NONE, NONE, isWeighted ? 3 : 2, false);
    }

    /// Finds the column of ids in a file of vertices.
    ///
    /// @return empty if neither the job nor the header names it, so that it is the first and only column
    static Optional<Integer> ofVertices(TextRows rows, Optional<String> column) {
        return column.isPresent() ? Optional.of(find(rows, column.get())) : find(rows, VERTICES);
    }

    private static int find(TextRows rows, String column) {
        List<Integer> named = new ArrayList<>();
        for (int each = 0; each < rows.header().size(); each++) {
            if (rows.header().get(each).strip().equalsIgnoreCase(column)) {
                named.add(each);
            }
        }
        if (named.size() == 1) {
            return named.getFirst();
        } else if (column.matches("[1-9][0-9]{0,5}")) {
            return Integer.parseInt(column) - 1;
        }
        throw unclear(rows, (named.isEmpty() ? "none" : "more than one") + " is called '" + column + "'");
    }

    private static Optional<Integer> find(TextRows rows, Set<String> names) {
        List<Integer> found = matching(rows.header(), names);
        if (found.size() > 1) {
            throw unclear(
                    rows,
                    "'" + rows.header().get(found.get(0)) + "' and '"
                            + rows.header().get(found.get(1)) + "' may be the same");
        }
        return found.stream().findFirst();
    }

    private static GraphException unclear(TextRows rows, String why) {
        String seen = rows.header().isEmpty() ? "has no names of columns" : "has the columns " + rows.header();
        return new GraphException(
                GraphException.Kind.SOURCE,
                rows.file() + " " + seen + ", and " + why
                        + "; say which they are by source.columns, such as 1,2 or from,to,weight");
    }
}
