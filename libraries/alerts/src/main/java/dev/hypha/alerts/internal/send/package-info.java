/// Brings alerts to webhooks and Alertmanagers, at least once.
@NullMarked
package dev.hypha.alerts.internal.send;

import org.jspecify.annotations.NullMarked;
