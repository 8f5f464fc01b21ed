package dev.hypha.graph.internal.edges;

import dev.hypha.text.TextException;
import dev.hypha.text.TextRows;
import dev.hypha.text.internal.JoinedRows;
import dev.hypha.text.internal.Totals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Finds what the first rows of a file of edges may mean in another way than they are read.
final class EdgeDoubts {
    private static final int ROWS_MAX = 100_000;

    private EdgeDoubts() {}

    /// Each continues a sentence that begins with the file.
    static List<String> of(TextRows rows, EdgeColumns columns) throws IOException {
        int weight = columns.weight();
        long joined = 0;
        boolean endsWithTotals = false;
        for (int row = 0; row < ROWS_MAX && rows.next(); row++) {
            joined = joined == 0 && rows.joinsRows() ? rows.line() : joined;
            endsWithTotals = columns.source() != 0 && columns.target() != 0 && beginsLikeTotals(rows);
            if (weight != EdgeColumns.NONE && !rows.isEmpty(weight)) {
                var _ = rows.number(weight);
            }
        }
        List<String> doubts = new ArrayList<>();
        rows.doubtOfNumbers().ifPresent(doubt -> doubts.add("in column " + (weight + 1) + " " + doubt));
        if (joined > 0) {
            doubts.add("in line " + joined + " " + JoinedRows.PROBLEM + "; if they are edges, remove the quotes");
        }
        if (endsWithTotals) {
            doubts.add("seems to have totals in line " + rows.line() + ", which count as an edge; remove that line");
        }
        if (rows.numberedComment() > 0) {
            doubts.add("has lines that begin with # or % and look like rows, such as line " + rows.numberedComment()
                    + ", which are left out as comments; if they are rows, put their first cell in quotes");
        }
        return doubts;
    }

    private static boolean beginsLikeTotals(TextRows rows) {
        try {
            return Totals.isLabel(rows.text(0));
        } catch (TextException e) {
            return false; // a label in another encoding, which need not be read
        }
    }
}
