/// Functions that benchmarks deploy. A unit would take a package of Hypha from its node.
@NullMarked
package example.bench;

import org.jspecify.annotations.NullMarked;
