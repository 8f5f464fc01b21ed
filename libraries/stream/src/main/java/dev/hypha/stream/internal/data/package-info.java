/// Events as rows and columns ([Batch]), and as bytes ([Codec]). The types always come from the program: stored or
/// received bytes never name a class. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.data;

import org.jspecify.annotations.NullMarked;
