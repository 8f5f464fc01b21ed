package dev.hypha.stream;

/// The value of a key in a window so far. It replaces all earlier updates of that key and window.
///
/// @param revision 1 for the first update of the key and window, and one more for each further one
/// @param closed whether event time has reached the window's end, so that only late events can change the value
public record Update<K, W, V>(K key, W window, V value, long revision, boolean closed) {}
