package dev.hypha.blobs.internal;

/// Proves that the caller owns a share.
record Claim(String key, String secret) {}
