/// `hypha node`, which runs a node, and lists and changes those of a cluster.
@NullMarked
package dev.hypha.cli.internal.node;

import org.jspecify.annotations.NullMarked;
