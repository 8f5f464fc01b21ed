/// The functions that `hypha sample units` deploys.
@NullMarked
package example.units;

import org.jspecify.annotations.NullMarked;
