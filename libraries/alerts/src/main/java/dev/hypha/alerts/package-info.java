/// Alerts of a cluster: what they say, and their settings. `docs/alerts.md` is the guide.
///
/// `dev.hypha.alerts.console.AlertsConsole` adds them to a console, and `dev.hypha.alerts.detect.Detector` judges any
/// series of numbers.
@NullMarked
package dev.hypha.alerts;

import org.jspecify.annotations.NullMarked;
