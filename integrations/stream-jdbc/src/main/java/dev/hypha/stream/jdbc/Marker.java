package dev.hypha.stream.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/// The number that a lane has published last, as a row. Its methods are parts of the caller's transaction.
///
/// @param table the quoted name of the table of all markers
record Marker(Connection connection, String table, String lane) {
    /// Creates the table. If it exists, this needs no right to create tables.
    void prepare() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT 1 WHERE to_regclass(?) IS NULL");
                Statement create = connection.createStatement()) {
            query.setString(1, table);
            try (ResultSet missing = query.executeQuery()) {
                if (missing.next()) {
                    // IF NOT EXISTS alone fails when two workers create the table at the same time.
                    create.execute("SELECT pg_advisory_xact_lock(hashtext('hypha_stream_markers'))");
                    create.execute(
                            "CREATE TABLE IF NOT EXISTS " + table + " (lane text PRIMARY KEY, number bigint NOT NULL)");
                }
            }
        }
    }

    long read() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT number FROM " + table + " WHERE lane = ?")) {
            query.setString(1, lane);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        }
    }

    /// Raises the marker, and returns whether it was lower. The row's lock makes this wait for the outcome of any
    /// other transaction of the lane, also for one whose client is gone.
    boolean raise(long number) throws SQLException {
        try (PreparedStatement raise = connection.prepareStatement("INSERT INTO " + table
                + " AS marker (lane, number) VALUES (?, ?) ON CONFLICT (lane)"
                + " DO UPDATE SET number = excluded.number WHERE marker.number < excluded.number")) {
            raise.setString(1, lane);
            raise.setLong(2, number);
            return raise.executeUpdate() == 1;
        }
    }
}
