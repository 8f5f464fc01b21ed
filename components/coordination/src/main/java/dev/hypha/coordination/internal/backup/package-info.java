/// Copies the registers of a cluster into a file and back. [Backups] uses only requests that every engine answers.
@NullMarked
package dev.hypha.coordination.internal.backup;

import org.jspecify.annotations.NullMarked;
