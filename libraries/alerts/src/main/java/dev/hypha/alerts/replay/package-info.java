/// Runs the detector over files of times and values, as `hypha alerts replay` does. Start at [SeriesFile] and [Replay].
@NullMarked
package dev.hypha.alerts.replay;

import org.jspecify.annotations.NullMarked;
