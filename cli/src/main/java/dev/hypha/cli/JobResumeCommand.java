package dev.hypha.cli;

import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `job resume` command, which can also change a stream.
final class JobResumeCommand extends JobWishCommand {
    @Option(names = "--workers", paramLabel = "N", description = "Streams: continue with this number of workers.")
    private Optional<Integer> workers = Optional.empty();

    @Mixin
    private JobConsent consent = new JobConsent();

    JobResumeCommand(Surroundings surroundings) {
        super(surroundings, JobWish.RESUME);
    }

    private boolean hasChanges() {
        return workers.isPresent() || consent.isGiven();
    }

    @Override
    JobStatus request(SubmittedJob graph) throws InterruptedException {
        if (hasChanges()) {
            throw wrong("--workers, --drop-state and --accept-duplicates are for streams, and " + graph.id()
                    + " is a graph job");
        }
        return super.request(graph);
    }

    @Override
    StreamStatus request(SubmittedStream stream) throws InterruptedException {
        return hasChanges()
                ? stream.resume(spec -> consent.addTo(workers.map(spec::workers).orElse(spec)))
                : super.request(stream);
    }
}
