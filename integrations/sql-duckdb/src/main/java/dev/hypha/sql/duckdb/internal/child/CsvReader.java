package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.text.TextException;
import dev.hypha.text.TextRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Copies a file with separators to clean rows.
final class CsvReader {
    private final TextFile file;
    private final TextRows rows;
    private final CleanRows clean;

    /// How many fields a row needs: up to the last name of the header.
    private int needed;

    private CsvReader(TextFile file, TextRows rows, CleanRows clean) {
        this.file = file;
        this.rows = rows;
        this.clean = clean;
    }

    static FileContent copy(TextFile file, CleanRows clean) throws IOException {
        try (TextRows rows = CsvLayout.open(file)) {
            new CsvReader(file, rows, clean).copyRows();
            // Spreadsheets write separators for cells that were once used.
            for (int each = rows.header().size() - 1; each >= 0; each--) {
                if (rows.header().get(each).isBlank()
                        && file.fields.get(each).guess().isEmpty()) {
                    file.fields.remove(each);
                }
            }
            return file.content(
                    rows.separator().sign(), file.options.format().decimal(), clean.rowBytes(), clean.width(), "");
        }
    }

    private void copyRows() throws IOException {
        boolean hasRow = next();
        CsvLayout.names(file, rows).forEach(name -> clean.column(file, name));
        needed = file.fields.size();
        while (!rows.header().isEmpty()
                && needed > 0
                && rows.header().get(needed - 1).isBlank()) {
            needed--;
        }
        String firstCell = "";
        boolean lacksLineEnd = false;
        for (; hasRow; hasRow = next()) {
            try {
                if (rows.lacksLineEnd() && file.options.skipsUnfinished()) {
                    file.skipUnfinished(rows.line());
                } else {
                    List<CleanRows.Cell> cells = cells();
                    clean.write(rows.line(), cells);
                    if (rows.joinsRows()) {
                        file.noteJoinedRows(rows.line());
                    }
                    firstCell = cells.isEmpty() ? "" : cells.getFirst().value();
                    lacksLineEnd = rows.lacksLineEnd();
                }
            } catch (TextException e) {
                skip(e.problem(), rows.size() < needed);
            }
        }
        CsvLayout.noteLastRow(file, rows.line(), firstCell, lacksLineEnd);
    }

    private boolean next() throws IOException {
        while (true) {
            long before = rows.line();
            try {
                return rows.next();
            } catch (TextException e) {
                if (rows.line() == before) {
                    throw e; // the encoding is wrong
                }
                skip(e.problem() + ", or set the option 'quotes' to backslash or none", true);
            }
        }
    }

    private void skip(String why, boolean mayBeUnfinished) {
        if (mayBeUnfinished && rows.lacksLineEnd()) {
            file.skipUnfinished(rows.line());
        } else {
            file.skip(rows.lines() - rows.line() + 1, why);
        }
    }

    private List<CleanRows.Cell> cells() {
        int size = rows.size();
        while (size > file.fields.size() && rows.isEmpty(size - 1)) {
            size--;
        }
        if (size < needed || size > file.fields.size()) {
            throw rows.refuse("it has " + size + (size == 1 ? " field" : " fields") + " between " + rows.separator()
                    + " where the first row has " + needed + ": '" + rows.shown()
                    + "'; put texts with separators in quotes, or set the option 'separator' or 'skip'");
        }
        List<CleanRows.Cell> cells = new ArrayList<>(size);
        for (int at = 0; at < size; at++) {
            @Nullable
            String value = rows.isEmpty(at) && !rows.isQuoted(at)
                    ? null
                    : file.valueOf(file.fields.get(at), rows.text(at), rows.isQuoted(at));
            if (value != null) {
                cells.add(new CleanRows.Cell(file.fields.get(at), value, Optional.empty()));
            }
        }
        return cells;
    }
}
