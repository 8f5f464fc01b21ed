/// The code that the programs of `./hypha bench shapes` share. It is sent to workers, and needs only the JDK.
@NullMarked
package example.shapes;

import org.jspecify.annotations.NullMarked;
