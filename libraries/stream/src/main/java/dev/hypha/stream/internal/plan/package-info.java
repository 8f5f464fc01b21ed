/// A program as data: the [Plan] with its [Step]s. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.plan;

import org.jspecify.annotations.NullMarked;
