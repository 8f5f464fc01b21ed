/// Alerts in a console: their settings, routes and screen. Start at [AlertsConsole].
@NullMarked
package dev.hypha.alerts.console;

import org.jspecify.annotations.NullMarked;
