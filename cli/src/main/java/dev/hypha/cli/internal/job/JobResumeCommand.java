package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.graph.JobWish;
import picocli.CommandLine.Mixin;

/// The `job resume` command, which can also change a stream.
final class JobResumeCommand extends JobControlCommand {
    @Mixin
    private ResumeOptions changes = new ResumeOptions();

    JobResumeCommand(Surroundings surroundings) {
        super(surroundings, JobWish.RESUME);
    }

    @Override
    ResumeOptions changes() {
        return changes;
    }
}
