/// Measures single parts of a call with JMH.
@NullMarked
package dev.hypha.bench.micro;

import org.jspecify.annotations.NullMarked;
