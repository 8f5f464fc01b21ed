package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.NewCall;
import java.util.Arrays;
import java.util.OptionalLong;

/// Finds the failed steps whose work a new step evidently tries again.
public final class SecondTries {
    private final Database database;

    SecondTries(Database database) {
        this.database = database;
    }

    /// Those of some steps that have the arguments of a call.
    public long[] withArgumentsOf(EncodedCall call, long[] steps) {
        return database.read(
                sql -> sql.longs("SELECT seq FROM $calls WHERE seq {in} AND arguments = ?", steps, call.arguments()));
    }

    /// The last failed step of the same parent and function before a step, if it has this compensation too.
    public OptionalLong withCompensation(long step, EncodedCall compensation) {
        return database.read(sql -> {
            long[] failed = sql.longs("""
                    SELECT seq FROM $calls WHERE seq {among} SELECT CAST(name AS bigint) FROM $waits
                        WHERE seq = (SELECT parent FROM $calls WHERE seq = ?) AND kind = 'failure' {end}
                    AND seq < ? AND function_name = (SELECT function_name FROM $calls WHERE seq = ?)
                    ORDER BY seq DESC LIMIT 1
                    """, step, step, step);
            boolean hasIt = failed.length > 0
                    && sql.texts("""
                            SELECT COALESCE(value, '') FROM $waits
                            WHERE seq = ? AND kind = 'compensation' AND state <> 'withdrawn'
                            """, failed[0]).stream().anyMatch(each -> isSame(each, compensation));
            return hasIt ? Arrays.stream(failed).findFirst() : OptionalLong.empty();
        });
    }

    private static boolean isSame(String json, EncodedCall call) {
        try {
            EncodedCall stored = Json.read(json, NewCall.class).call();
            return stored.hasNameOf(call) && stored.arguments().equals(call.arguments());
        } catch (IllegalArgumentException _) { // a damaged one becomes a dead letter, for which nothing waits
            return false;
        }
    }
}
