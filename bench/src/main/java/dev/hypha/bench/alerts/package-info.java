/// `hypha bench alerts`: how well and how quickly incidents are found.
@NullMarked
package dev.hypha.bench.alerts;

import org.jspecify.annotations.NullMarked;
