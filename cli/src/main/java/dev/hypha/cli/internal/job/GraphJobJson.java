package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobStatus;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// Converts graph jobs to JSON. Times are in seconds; unknown values are omitted.
final class GraphJobJson {
    private GraphJobJson() {}

    static Map<String, Object> of(JobStatus job, String owner) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("id", job.id());
        tree.put("name", job.name());
        tree.put("kind", "graph");
        if (!owner.isEmpty()) {
            tree.put("owner", owner);
        }
        tree.put("state", job.state().name().toLowerCase(Locale.ROOT));
        tree.put("submitted", job.submitted().toString());
        JobStatus.News news = job.news();
        tree.put("attempt", news.attempt());
        if (!news.driver().isEmpty()) {
            tree.put("driver", news.driver());
        }
        tree.put("workers", news.nodes());
        if (job.state() != JobStatus.State.DONE) { // its driver need not have reported the whole last superstep
            tree.put("progress", progress(news));
        }
        job.end().ifPresent(end -> {
            end.result().ifPresent(result -> tree.put("result", result(result)));
            if (!end.failure().isEmpty()) {
                tree.put("failure", end.failure());
            }
        });
        return tree;
    }

    private static Map<String, Object> progress(JobStatus.News news) {
        JobProgress progress = news.progress();
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("phase", progress.phase().name().toLowerCase(Locale.ROOT));
        tree.put("superstep", progress.superstep());
        tree.put("active", progress.active());
        tree.put("messages", progress.messages());
        tree.put("aggregated", progress.aggregated());
        if (progress.checkpointed() >= 0) {
            tree.put("checkpointed", progress.checkpointed());
        }
        news.timing().checkpointAge().ifPresent(age -> tree.put("checkpoint_age_seconds", JsonOutput.seconds(age)));
        news.timing().rest().ifPresent(rest -> tree.put("rest_seconds", JsonOutput.seconds(rest)));
        tree.put("recoveries", progress.recoveries());
        return tree;
    }

    private static Map<String, Object> result(JobResult result) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("supersteps", result.supersteps());
        tree.put("vertices", result.vertices());
        tree.put("edges", result.edges());
        tree.put("topology_bytes", result.topologyBytes());
        tree.put("bytes_sent", result.bytesSent());
        tree.put("aggregated", result.aggregated());
        tree.put("recoveries", result.recoveries());
        tree.put("checkpoints", result.checkpoints());
        return tree;
    }
}
