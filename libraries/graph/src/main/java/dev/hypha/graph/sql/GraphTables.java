package dev.hypha.graph.sql;

import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphFunctionsCatalogue;
import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables `jobs` and `checkpoints`. They have no options of jobs, which may be secret.
public final class GraphTables implements TableProvider {

    record JobRow(
            String id,
            String name,
            JobStatus.State state,
            Instant submittedAt,
            int attempt,
            Optional<String> driver,
            List<String> workers,
            long superstep,
            int recoveries,
            Optional<Long> vertices,
            Optional<Long> edges,
            Optional<String> failure,
            Optional<String> owner) {}

    /// The same as that of streams: the table has the rows of both.
    record CheckpointRow(
            String job, String kind, Optional<Long> number, Optional<Instant> takenAt, Optional<String> savepoint) {}

    /// For [java.util.ServiceLoader].
    public GraphTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                Table.of(
                        "jobs",
                        "The graph jobs.",
                        JobRow.class,
                        (scan, rows) -> jobs(scan).forEach(job -> rows.accept(rowOf(job)))),
                Table.of(
                        "checkpoints",
                        "The latest checkpoint of each job and stream, and the savepoints of streams.",
                        CheckpointRow.class,
                        GraphTables::readCheckpoints));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new GraphFunctionsCatalogue());
    }

    private static List<OwnedJob> jobs(ClusterScan scan) throws InterruptedException {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        return GraphCluster.jobsWithOwners(scan.runtime());
    }

    private static JobRow rowOf(OwnedJob owned) {
        JobStatus job = owned.status();
        JobStatus.News news = job.news();
        Optional<JobResult> result = job.end().flatMap(JobEnd::result);
        return new JobRow(
                job.id(),
                job.name(),
                job.state(),
                job.submitted(),
                news.attempt(),
                Optional.of(news.driver()).filter(it -> !it.isEmpty()),
                news.nodes(),
                result.map(JobResult::supersteps).orElse(news.progress().superstep()),
                result.map(JobResult::recoveries).orElse(news.progress().recoveries()),
                result.map(JobResult::vertices),
                result.map(JobResult::edges),
                job.end().map(JobEnd::failure).filter(it -> !it.isEmpty()),
                Optional.of(owned.owner()).filter(it -> !it.isEmpty()));
    }

    private static void readCheckpoints(ClusterScan scan, Consumer<CheckpointRow> rows) throws InterruptedException {
        for (OwnedJob owned : jobs(scan)) {
            JobStatus job = owned.status();
            JobProgress progress = job.news().progress();
            if (progress.checkpointed() >= 0) {
                rows.accept(new CheckpointRow(
                        job.id(),
                        "graph",
                        Optional.of(progress.checkpointed()),
                        progress.checkpointAt(),
                        Optional.empty()));
            }
        }
    }
}
