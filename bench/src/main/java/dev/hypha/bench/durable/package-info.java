/// Measures durable calls beside bare SQL and db-scheduler.
@NullMarked
package dev.hypha.bench.durable;

import org.jspecify.annotations.NullMarked;
