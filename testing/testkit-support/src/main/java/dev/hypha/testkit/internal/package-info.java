/// Helpers for the tests of Hypha's own modules.
@NullMarked
package dev.hypha.testkit.internal;

import org.jspecify.annotations.NullMarked;
