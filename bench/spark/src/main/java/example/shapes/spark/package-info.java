/// Spark's side of `./hypha bench shapes`.
@NullMarked
package example.shapes.spark;

import org.jspecify.annotations.NullMarked;
