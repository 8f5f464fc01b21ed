/// Reads and writes files of lines. Reading starts at [FolderReader], writing at [FileTransactions] and [FileAppender].
///
/// A file is known by its content. Its top, up to the first line of data, chooses the worker; so a file and its copy
/// have the same owner, and workers need not talk. A checkpoint has a mark for each file: an offset, and a checksum of
/// the top and of the bytes before the offset. After a restore or a rotation, a file continues at the furthest free
/// mark that fits it. Names, dates and inodes are not stored, because all three change or are used again.
@NullMarked
package dev.hypha.stream.internal.files;

import org.jspecify.annotations.NullMarked;
