/// How nodes store, copy and fetch shared values. Not an API.
///
/// A *blob* is a file that is named by its SHA-256. A *lease* says that a node has the blob of one share, and for how
/// long. Two workers *keep* a value and replace each other's copy; all other copies are *spare*.
@NullMarked
package dev.hypha.blobs.internal;

import org.jspecify.annotations.NullMarked;
