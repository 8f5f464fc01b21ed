package dev.hypha.sql;

/// A column of a result.
///
/// @param name its name; two columns may have the same
/// @param type its type in SQL, such as `BIGINT` or `VARCHAR[]`
public record Column(String name, String type) {}
