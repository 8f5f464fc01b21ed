package dev.hypha.bench.sql;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Times the first query over a text file, within the smallest budget, against DuckDB without a limit.
final class TextSpeed {
    private static final long MEMORY_BYTES = 300_000_000;
    private static final int WIDE_COLUMNS = 785;
    private static final String QUERY =
            "select count(*) || ' ' || count(distinct page) || ' ' || round(avg(amount), 3) from ";
    private static final String VIEWS =
            "i AS id, TIMESTAMP '2026-01-01' + to_seconds(i) AS seen, 'page/' || hash(i) % 1000 AS page, md5(i::VARCHAR) AS token, hash(i, 1) % 100000 / 100 AS amount, hash(i, 2) % 50 AS items";

    private TextSpeed() {}

    static void run(Path folder) throws Exception {
        Figures.header("first query", "MB", "bare DuckDB, ms", "a new child / bare", "a running child / bare");
        measure(folder.resolve("views.csv"), VIEWS, 5_100_000);
        measure(folder.resolve("views.jsonl"), VIEWS, 3_000_000);
        measure(
                folder.resolve("wide.csv"),
                IntStream.range(2, WIDE_COLUMNS)
                        .mapToObj(
                                each -> ", CASE WHEN hash(i, " + each + ") % 5 = 0 THEN i % 256 ELSE 0 END AS p" + each)
                        .collect(Collectors.joining("", "i % 10 AS page, i AS amount", "")),
                62_000);
    }

    private static void measure(Path file, String columns, int rows) throws Exception {
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement bare = duck.createStatement();
                Sql.Engine engine = Sql.startEngine(MEMORY_BYTES)) {
            bare.execute("COPY (SELECT " + columns + " FROM range(" + Size.of(rows, rows / 300) + ") r(i)) TO '" + file
                    + "'");
            String expected = answer(bare, file);
            var _ = engine.local().query("select 1");
            List<Double> theirs = new ArrayList<>();
            List<Double> ours = new ArrayList<>();
            for (int round = 0; round < Size.of(4, 2); round++) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000L * round)); // so that it is read anew
                theirs.add(Figures.seconds(() -> answer(bare, file)));
                ours.add(Figures.seconds(() -> Figures.check(
                        file.toString(),
                        List.of(List.of(expected)),
                        engine.local()
                                .with(FileTable.of("t", file))
                                .query(QUERY + "t")
                                .rows())));
            }
            double limit = Figures.median(theirs);
            Figures.row(
                    String.valueOf(file.getFileName()),
                    (double) Files.size(file) / 1e6,
                    limit * 1e3,
                    ours.removeFirst() / limit,
                    Figures.median(ours) / limit);
        }
        Files.delete(file);
    }

    private static String answer(Statement bare, Path file) throws SQLException {
        try (ResultSet rows = bare.executeQuery(QUERY + "'" + file + "'")) {
            rows.next();
            return rows.getString(1);
        }
    }
}
