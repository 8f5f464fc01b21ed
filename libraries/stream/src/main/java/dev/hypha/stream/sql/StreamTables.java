package dev.hypha.stream.sql;

import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamFunctionsCatalogue;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables `streams` and `checkpoints`. They have no options of jobs, which may be secret.
public final class StreamTables implements TableProvider {

    record StreamRow(
            String id,
            String name,
            StreamStatus.State state,
            String delivery,
            Instant submittedAt,
            int attempt,
            Optional<String> driver,
            List<String> workers,
            long events,
            double rate,
            long published,
            long late,
            long broken,
            Optional<Instant> eventTime,
            long recoveries,
            Optional<String> failure,
            Optional<String> owner) {}

    /// The same as that of graph jobs: the table has the rows of both.
    record CheckpointRow(
            String job, String kind, Optional<Long> number, Optional<Instant> takenAt, Optional<String> savepoint) {}

    /// For [java.util.ServiceLoader].
    public StreamTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                Table.of(
                        "streams",
                        "The streams.",
                        StreamRow.class,
                        (scan, rows) -> streams(scan).forEach(job -> rows.accept(rowOf(job)))),
                Table.of(
                        "checkpoints",
                        "The latest checkpoint of each job and stream, and the savepoints of streams.",
                        CheckpointRow.class,
                        StreamTables::readCheckpoints));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new StreamFunctionsCatalogue());
    }

    private static List<OwnedStream> streams(ClusterScan scan) throws InterruptedException {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        return StreamCluster.jobsWithOwners(scan.runtime());
    }

    private static StreamRow rowOf(OwnedStream owned) {
        StreamStatus job = owned.status();
        StreamProgress at = job.progress();
        return new StreamRow(
                job.id(),
                job.name(),
                job.state(),
                job.delivery().word(),
                job.submitted(),
                job.attempt(),
                job.driver(),
                job.workers(),
                at.events(),
                at.rate(),
                at.published(),
                at.late(),
                at.broken(),
                at.eventTime(),
                at.recoveries(),
                job.failure(),
                Optional.of(owned.owner()).filter(it -> !it.isEmpty()));
    }

    private static void readCheckpoints(ClusterScan scan, Consumer<CheckpointRow> rows) throws InterruptedException {
        for (OwnedStream owned : streams(scan)) {
            StreamStatus job = owned.status();
            StreamProgress at = job.progress();
            if (at.checkpoint() > 0) {
                rows.accept(new CheckpointRow(
                        job.id(), "stream", Optional.of(at.checkpoint()), at.checkpointAt(), Optional.empty()));
                for (SubmittedStream each :
                        StreamCluster.find(scan.runtime(), job.id()).stream().toList()) {
                    each.savepoints()
                            .forEach(name -> rows.accept(new CheckpointRow(
                                    job.id(), "stream", Optional.empty(), Optional.empty(), Optional.of(name))));
                }
            }
        }
    }
}
