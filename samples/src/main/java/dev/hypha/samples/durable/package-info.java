/// `hypha sample durable`. Start at [Orders].
@NullMarked
package dev.hypha.samples.durable;

import org.jspecify.annotations.NullMarked;
