package dev.hypha.bench.coordination;

import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.Objects;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.SimpleJob;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.JdbcJobRepositoryFactoryBean;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.ExecutionContext;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;

/// A Spring Batch job of empty tasklet steps, on an embedded PostgreSQL with a pool of connections.
final class SpringBatch implements AutoCloseable {
    private final EmbeddedPostgres server;
    private final HikariDataSource pool = new HikariDataSource();
    private final SimpleJob job = new SimpleJob("empty");
    private final JobRepository repository;
    private long runs;

    /// Starts the server.
    ///
    /// @param durable whether a commit waits for the disk, as Raft does; the embedded default does not
    SpringBatch(int steps, boolean durable) throws Exception {
        server = EmbeddedPostgres.builder()
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("fsync", String.valueOf(durable))
                .setServerConfig("synchronous_commit", String.valueOf(durable))
                .start();
        pool.setDataSource(server.getPostgresDatabase());
        new ResourceDatabasePopulator(new ClassPathResource("org/springframework/batch/core/schema-postgresql.sql"))
                .execute(pool);
        JdbcTransactionManager transactions = new JdbcTransactionManager(pool);
        JdbcJobRepositoryFactoryBean factory = new JdbcJobRepositoryFactoryBean();
        factory.setDataSource(pool);
        factory.setTransactionManager(transactions);
        factory.afterPropertiesSet();
        repository = Objects.requireNonNull(factory.getObject());
        job.setJobRepository(repository);
        for (int i = 0; i < steps; i++) {
            job.addStep(new StepBuilder("step-" + i, repository)
                    .tasklet((_, _) -> RepeatStatus.FINISHED, transactions)
                    .build());
        }
    }

    void run() throws Exception {
        if (runs % 50 == 0) { // Spring Batch slows down as its tables grow
            new JdbcTemplate(pool).execute("TRUNCATE batch_job_instance CASCADE");
        }
        JobParameters parameters =
                new JobParametersBuilder().addLong("run", ++runs).toJobParameters();
        JobExecution execution = repository.createJobExecution(
                repository.createJobInstance(job.getName(), parameters), parameters, new ExecutionContext());
        job.execute(execution);
        if (execution.getStatus() != BatchStatus.COMPLETED) {
            throw new IllegalStateException(execution.toString());
        }
    }

    @Override
    public void close() throws IOException {
        pool.close();
        server.close();
    }
}
