/// What a node and its child say to each other. Both run the same jars, and nothing is stored, so the forms have no
/// version.
@NullMarked
package dev.hypha.processes.internal.link;

import org.jspecify.annotations.NullMarked;
