package dev.hypha.coordination;

/// A register that a watch cannot read with its type. A value that the listener knew for the key is outdated.
///
/// @param key its key
/// @param revision the number of the write that stored it
/// @param json what is stored
/// @param why the message of `HYP-COORD-006`
public record UnreadableValue(String key, long revision, String json, String why) {}
