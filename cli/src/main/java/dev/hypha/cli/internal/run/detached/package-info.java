/// Runs that go on without the command that has started them. Start at [Runs].
///
/// Such a run is a [RunFolder] and two processes: [RecorderMain], and the ordinary `hypha run` as its child. Commands
/// only read and write that folder, so they also work on another machine that shares the home. [RemoteRuns] lets
/// [HostMain] do the same on the host of `--on`.
@NullMarked
package dev.hypha.cli.internal.run.detached;

import org.jspecify.annotations.NullMarked;
