/// `hypha job`. Its commands work on all kinds of job, through [JobCommands].
@NullMarked
package dev.hypha.cli.internal.job;

import org.jspecify.annotations.NullMarked;
