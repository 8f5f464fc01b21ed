/// Decides which alerts a cluster has. It has no clock, thread or socket: reports and the time come in. Start at
/// [Watch].
@NullMarked
package dev.hypha.alerts.internal.watch;

import org.jspecify.annotations.NullMarked;
