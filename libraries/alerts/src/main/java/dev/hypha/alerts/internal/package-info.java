/// What the parts of this library share.
@NullMarked
package dev.hypha.alerts.internal;

import org.jspecify.annotations.NullMarked;
