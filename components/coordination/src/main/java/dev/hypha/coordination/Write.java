package dev.hypha.coordination;

import java.util.Optional;

/// One of the writes of [Coordination#commit].
///
/// @param space the space of the register
/// @param key its key
/// @param json its new value; empty to delete it
/// @param condition what must hold
public record Write(String space, String key, Optional<String> json, Condition condition) {}
