/// Small tools for time and threads that both sides of a call use.
@NullMarked
package dev.hypha.core.internal.support;

import org.jspecify.annotations.NullMarked;
