package dev.hypha.bench.peers;

import dev.hypha.bench.files.FileEngine;
import dev.hypha.bench.files.Query;
import dev.hypha.bench.support.Figures;
import java.nio.file.Path;
import java.util.List;
import org.apache.flink.table.api.TableEnvironment;

/// Flink SQL as a stream. Unlike the DataStream API it counts in two phases, as Hypha does.
public final class FlinkSqlEngine implements FileEngine {
    private static final String COUNT = """
            INSERT INTO counts
            SELECT page, window_start, count(*) FROM TUMBLE(TABLE hits, DESCRIPTOR(`at`), INTERVAL '1' MINUTE)
            GROUP BY page, window_start, window_end
            """;

    /// Starts nothing yet.
    public FlinkSqlEngine() {}

    @Override
    public String name() {
        return "Flink SQL";
    }

    @Override
    public boolean runs(Query query) {
        return query == Query.COUNT_JSON;
    }

    @Override
    public boolean startsCluster() {
        return true;
    }

    @Override
    public List<String> jvmOptions() {
        return FlinkJob.JVM_OPTIONS;
    }

    @Override
    public void run(Query query, Path input, Path output) throws Exception {
        TableEnvironment sql = new FlinkJob(4).tables();
        sql.getConfig().set("table.optimizer.agg-phase-strategy", "TWO_PHASE").set("table.local-time-zone", "UTC");
        sql.executeSql("""
                CREATE TABLE hits (page STRING, `at` TIMESTAMP_LTZ(3), WATERMARK FOR `at` AS `at` - INTERVAL '1' SECOND)
                WITH ('connector' = 'filesystem', 'path' = '%s', 'format' = 'json', 'json.timestamp-format.standard' = 'ISO-8601')
                """.formatted(input.toUri()));
        sql.executeSql("""
                CREATE TABLE counts (page STRING, begun TIMESTAMP(3), hits BIGINT)
                WITH ('connector' = 'filesystem', 'path' = '%s', 'format' = 'json')
                """.formatted(output.toUri()));
        Figures.check("the plan has two phases", true, sql.explainSql(COUNT).contains("LocalWindowAggregate"));
        sql.executeSql(COUNT).await();
    }
}
