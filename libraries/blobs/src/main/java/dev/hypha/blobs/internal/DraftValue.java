package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.transfer.Draft;

/// A shared value that is arriving, and for whom its room is reserved.
record DraftValue(ValueKey key, String owner, boolean isKept, Draft content) {}
