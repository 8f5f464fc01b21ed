package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CodeStamp;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Export;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// A temporary SQLite store that holds one [Export] at a time. No worker uses it, and its calls have no placement.
public final class ScratchStore implements AutoCloseable {
    private static final String FILE = "calls.db";

    private final Path folder;
    private final Database database;

    private ScratchStore(Path folder) {
        this.folder = folder;
        this.database = Database.sqlite(folder.resolve(FILE));
        var _ = Schema.prepare(database);
    }

    /// Only the user can read its folder.
    public static ScratchStore create() {
        try {
            return new ScratchStore(Files.createTempDirectory("hypha-check"));
        } catch (IOException e) {
            throw Errors.unavailable("no temporary folder can be made (" + e + "); set java.io.tmpdir");
        }
    }

    public Path file() {
        return folder.resolve(FILE);
    }

    public DurableStore store() {
        return DurableStore.open(database);
    }

    /// Replaces all calls, and sets the clock to the time of the export, so that no wait ends because it is old.
    ///
    /// @param source names the export in a message
    public void load(Export export, String source) {
        var _ = database.transaction(sql -> {
            for (String table : List.of(
                    "calls", "queue", "outcomes", "waits", "notices", "limits", "pokes", "schedules", "pauses")) {
                sql.update("DELETE FROM $" + table);
            }
            for (Export.Call each : export.calls()) {
                if (!insert(sql, each)) {
                    throw Export.damaged(source, "it has the call '" + each.id() + "' twice");
                }
            }
            // Positions in histories come from this counter.
            sql.update("""
                    UPDATE $tokens SET last = max(last, COALESCE((SELECT max(expires) FROM $waits WHERE kind = 'history'), 0))
                    """);
            return sql.update(
                    "UPDATE $meta SET clock_offset = ? - {clock}", export.time().toEpochMilli());
        });
    }

    private static boolean insert(Sql sql, Export.Call call) throws SQLException {
        int added = sql.update(
                """
                INSERT OR IGNORE INTO $calls (seq, id, parent, function_id, function_name, unit, options, arguments, lane,
                    callers, submitted, due, priority, placement, trace, origin)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, '', '', '')
                """,
                call.seq(),
                call.id(),
                call.parent(),
                call.functionId(),
                call.function(),
                call.unit(),
                call.options(),
                call.arguments(),
                call.lane(),
                call.callers(),
                call.submitted(),
                call.due());
        if (added == 0) {
            return false;
        } else if (call.live().isPresent()) {
            enqueue(sql, call);
        } else if (call.ending().isPresent()) {
            end(sql, call, call.ending().get());
        }
        sql.batch(
                "INSERT OR IGNORE INTO $waits (seq, kind, name, expires, value, state) VALUES (?, ?, ?, ?, ?, ?)",
                call.waits().stream()
                        .map(row -> new Object[] {
                            call.seq(), row.kind(), row.name(), row.expires(), row.value(), row.state()
                        })
                        .toList());
        return true;
    }

    private static void enqueue(Sql sql, Export.Call call) throws SQLException {
        sql.update(
                """
                INSERT OR REPLACE INTO $queue (seq, queue, due, attempt, runs, step, steps, state, lane, waiting, checkpoint)
                VALUES (?, 0, ?, ?, 1, ?, 1, 'ready', ?, ?, ?)
                """,
                call.seq(),
                call.due(),
                call.attempt(),
                call.parent().isPresent(),
                call.lane(),
                call.live().flatMap(Export.Live::waiting),
                orNull(call.live().flatMap(Export.Live::checkpoint)));
    }

    private static void end(Sql sql, Export.Call call, Export.Ending ending) throws SQLException {
        sql.update(
                "INSERT INTO $outcomes (seq, ended, attempt, step, state, result, failure) VALUES (?, ?, ?, ?, ?, ?, ?)",
                call.seq(),
                ending.ended(),
                call.attempt(),
                call.parent().isPresent(),
                ending.state(),
                orNull(ending.result()),
                ending.failure());
    }

    private static Object orNull(Optional<?> bytes) {
        return bytes.isPresent() ? bytes.get() : Optional.empty();
    }

    /// Begins a run of a loaded call, whatever its state. The class path stands in for the call's unit.
    public Claim claim(Export.Call call, FunctionDescriptor<?, ?> function) {
        Claims.Claimant claimant = new Claims.Claimant(
                0, "check", function.name(), function.traits().idempotent());
        return database.transaction(sql -> {
            sql.update("DELETE FROM $outcomes WHERE seq = ?", call.seq());
            sql.update(
                    "UPDATE $calls SET unit = '' WHERE (seq = ? OR parent = ?) AND unit = ?",
                    call.seq(),
                    call.seq(),
                    call.unit());
            enqueue(sql, call);
            Claim claim = sql.dialect()
                    .claim(sql, new Claims.Wish(claimant, "seq = ?", List.of(call.seq())))
                    .getFirst();
            var _ = CodeStamps.put(sql, claim.run(), CodeStamp.MIXED); // who asks for a check has new code
            return claim;
        });
    }

    @Override
    public void close() {
        database.close();
        try {
            NodeFolder.deleteTree(folder);
        } catch (IOException _) {
            // It is in the temporary folder.
        }
    }
}
