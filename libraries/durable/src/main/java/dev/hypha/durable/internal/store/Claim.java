package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Ownership;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/// A call that a worker has claimed. It is not decoded yet, and may be damaged.
///
/// @param origin the node that has submitted it
/// @param callers the column as it is stored
/// @param trace the column as it is stored
/// @param due when it was first due
/// @param waiting the column of `Wake`, if the call was parked
public record Claim(
        RunId run,
        String id,
        EncodedCall call,
        int attempt,
        Optional<String> lane,
        Optional<CheckedBytes> checkpoint,
        String origin,
        String callers,
        String trace,
        long due,
        Optional<String> waiting,
        boolean cancelledWhileParked,
        Optional<String> parentFunction) {

    public Ownership ownership() {
        return Ownership.ofCall(id, call.kind().function(), parentFunction, callers, call.options());
    }

    static Claim read(ResultSet row) throws SQLException {
        return new Claim(
                new RunId(row.getLong("seq"), row.getLong("token")),
                Sql.text(row, "id"),
                readCall(row),
                row.getInt("attempt"),
                Sql.optional(row, "lane"),
                Optional.ofNullable(row.getBytes("checkpoint")).map(CheckedBytes::stored),
                Sql.text(row, "origin"),
                Sql.text(row, "callers"),
                Sql.text(row, "trace"),
                row.getLong("due"),
                Sql.optional(row, "waiting"),
                (row.getInt("cancel") & LiveRow.WHILE_PARKED) != 0,
                Sql.optional(row, "parent_function"));
    }

    static EncodedCall readCall(ResultSet row) throws SQLException {
        return new EncodedCall(readKind(row), Sql.text(row, "options"), CheckedBytes.stored(row.getBytes("arguments")));
    }

    static CallKind readKind(ResultSet row) throws SQLException {
        return new CallKind(
                row.getLong("function_id"),
                Sql.text(row, "function_name"),
                row.getInt("priority"),
                Sql.text(row, "placement"),
                Sql.text(row, "unit"));
    }
}
