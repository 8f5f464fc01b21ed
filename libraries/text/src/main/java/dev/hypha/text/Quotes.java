package dev.hypha.text;

/// How a file writes quotes within a field.
public enum Quotes {
    /// `"a ""b"""`, as in RFC 4180.
    DOUBLED,
    /// `"a \"b\""`, as MySQL and Spark write it.
    BACKSLASH,
    /// A quote is a character like any other.
    NONE
}
