package dev.hypha.samples.quickstart;

/// A piece of the text.
///
/// @param number its number, from 0
/// @param bytes its length in the files
/// @param text its text
record TextShard(int number, int bytes, String text) {}
