/// The steps of the build that finish the folder `target/hypha` after the assembly. They are not part of the archive.
@NullMarked
package dev.hypha.distribution;

import org.jspecify.annotations.NullMarked;
