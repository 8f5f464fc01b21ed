/// Finds what is unusual in a series of numbers. Start at [Detector], which needs no cluster, clock or settings.
@NullMarked
package dev.hypha.alerts.detect;

import org.jspecify.annotations.NullMarked;
