/// One [Worker] of a job. In each [Round] it reads for some milliseconds, exchanges mail with the others, fires what is
/// due, and answers with a [Report]. Nothing is on its way between rounds, so any round can end with a checkpoint. Not
/// for use by applications.
@NullMarked
package dev.hypha.stream.internal.worker;

import org.jspecify.annotations.NullMarked;
