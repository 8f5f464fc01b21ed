package dev.hypha.cli.internal.sql;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.sql.Column;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlValues;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Prints a result for people, with the names of its columns above each thousand rows.
final class TableWriter implements ResultWriter {
    private static final int PAGE = 1_000;

    private final PrintWriter out;
    private String[] titles = {};
    private Table page = new Table();
    private long rows;

    TableWriter(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void begin(List<Column> columns) {
        titles = columns.stream().map(each -> DisplayText.line(each.name())).toArray(String[]::new);
        page = new Table(titles);
    }

    @Override
    public void accept(List<@Nullable Object> values) {
        if (rows > 0 && rows % PAGE == 0) {
            page.print(out);
            Unread.check(out, rows);
            page = new Table(titles);
        }
        rows++;
        page.add(values.stream().map(SqlValues::text).toArray(String[]::new));
    }

    @Override
    public void end(SqlReport report, boolean explained) {
        page.print(out);
    }
}
