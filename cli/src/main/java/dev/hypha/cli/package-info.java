/// The programs that the launchers start: [Main] for the commands of `hypha`, and those that prepare its help, class
/// path and cache. Each group of commands has a package below `internal`.
@NullMarked
package dev.hypha.cli;

import org.jspecify.annotations.NullMarked;
