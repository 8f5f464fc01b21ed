package dev.hypha.cli.internal.run.slurm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SrunTest {
    private static final WorkerSize NO_SIZE = new WorkerSize(Optional.empty(), Optional.empty());
    private static final Map<String, String> IN_JOB = Map.of("SLURM_JOB_ID", "7");

    private static Srun job(WorkerSize size, List<String> options, Map<String, String> environment) {
        return new Srun(new Srun.Request("hypha-1", 1, size, options, environment), Optional.empty());
    }

    /// Returns the options between those that all steps have.
    private static String step(
            int workers, String record, String threads, Map<String, String> environment, String... options) {
        Srun.Request request = new Srun.Request("hypha-1", workers, NO_SIZE, List.of(options), environment);
        List<String> words = new Srun(request, Optional.of(Allocation.of("7", record, threads, environment))).words();
        assertEquals(List.of("--nodes=1", "--ntasks=1", "/bin/sh"), words.subList(words.size() - 3, words.size()));
        return String.join(" ", words.subList(3, words.size() - 3));
    }

    @Test
    void theUsersOptionsComeAfterTheSizeAndEachWorkerStaysOneTask() {
        Srun srun = job(
                new WorkerSize(Optional.of(4), Optional.of(1536L << 20)),
                List.of("-p gpu", "--comment=a b", "-n9"),
                Map.of());

        assertEquals(
                "srun|--job-name=hypha-1|--mpi=none|--cpus-per-task=4|--mem=1536M|-p|gpu|--comment=a b|-n9"
                        + "|--nodes=1|--ntasks=1|/bin/sh|-c|" + Srun.CANCEL_IF_DESERTED,
                String.join("|", srun.words()));
    }

    @ParameterizedTest
    @CsvSource({
        "QOSMaxSubmitJobPerUserLimit, true",
        "AssocGrpSubmitJobsLimit, true",
        "QOSMaxCpuPerJobLimit, false",
    })
    void aLimitOfJobsIsWorthAnotherAttemptAndOneOfTheirSizeIsNot(String limit, boolean mayPass) {
        Srun srun = job(NO_SIZE, List.of(), Map.of());
        Messages silent = new Messages(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
        String said = "srun: error: " + limit + " srun: error: Unable to allocate resources: Job violates"
                + " accounting/QOS policy (job submit limit, user's size and/or time limits)";

        assertEquals(
                mayPass,
                new SlurmMachine("worker-1", srun, new SlurmQueue(srun, silent))
                        .explain(1, said)
                        .mayPass());
    }

    @Test
    void aJobThatAnOptionNamesIsNeverCancelled() {
        assertEquals("--exact --jobid=7", step(1, "", "", Map.of(), "--jobid=7"));
    }

    @Test
    void workersHaveAllVariablesUnlessAnOptionOrTheBatchScriptSaysOtherwise() {
        Map<String, String> ofScript = Map.of("SLURM_EXPORT_ENV", "NONE");
        assertEquals(
                List.of(true, false, false, true),
                Stream.of(
                                job(NO_SIZE, List.of(), Map.of()),
                                job(NO_SIZE, List.of("--export=PATH"), Map.of()),
                                job(NO_SIZE, List.of(), ofScript),
                                job(NO_SIZE, List.of("--export=ALL,A=1"), ofScript))
                        .map(Srun::exportsAll)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            SLURM_CPU_BIND_LIST,  false
            SLURM_JOB_ID,         false
            SLURM_MEM_PER_NODE,   false
            SLURM_GPUS_ON_NODE,   false
            SLURM_CONF,           true
            SLURM_ARRAY_TASK_ID,  true
            SLURM_ACCOUNT,        true
            """)
    void whatTheSurroundingJobSaysOfItselfIsNoRequest(String variable, boolean isInherited) {
        assertEquals(isInherited, job(NO_SIZE, List.of(), IN_JOB).inherits(variable));
        assertEquals(true, job(NO_SIZE, List.of(), Map.of()).inherits(variable));
    }

    @Test
    void aStepHasTheSizeOfTheScriptsTasks() {
        assertEquals(
                "--cpus-per-task=2 --jobid=7 --exact --mem=0",
                step(
                        1,
                        "Nodes=n1 CPU_IDs=0-7 Mem=4000 GRES=",
                        "1",
                        Map.of("SLURM_JOB_ID", "7", "SLURM_CPUS_PER_TASK", "2", "SLURM_MEM_PER_NODE", "4000")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | 1 | Nodes=n[1-2] CPU_IDs=0-3 Mem=4 GRES=                                       | --cpus-per-task=4
            3 | 1 | Nodes=n[1-2] CPU_IDs=0-3 Mem=4 GRES=                                       | --cpus-per-task=2
            5 | 1 | Nodes=a[1,3],b CPU_IDs=0-1,4-5 Mem=4 GRES=~ Nodes=c CPU_IDs=0-7 Mem=4 GRES= | --cpus-per-task=4
            2 | 2 | Nodes=n1 CPU_IDs=0-5 Mem=4 GRES=                                           | --cpus-per-task=2
            1 | 2 | ReqB:S:C:T=0:0:*:1~ Nodes=n1 CPU_IDs=0-7 Mem=4 GRES=                       | --cpus-per-task=4
            9 | 1 | Nodes=n[1-2] CPU_IDs=0-3 Mem=4 GRES=                                       | ''
            2 | 1 | no such job                                                                | ''
            """)
    void workersDivideTheProcessorsByWholeCores(int workers, String threads, String record, String expected) {
        assertEquals(
                (expected + " --jobid=7 --exact").strip(), step(workers, record.replace('~', '\n'), threads, IN_JOB));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            --time=5,           '', true
            --mem-per-cpu=2000, '', false
            --exclude=n1,       '', false
            --time=5,            0, false
            --overlap,           0, true
            --time=5,   4294967290, true
            """)
    void workersDivideOnlyAJobOfWhichTheyCanHaveAll(String option, String surroundingStep, boolean divide) {
        Map<String, String> environment = Map.of("SLURM_JOB_ID", "7", "SLURM_STEP_ID", surroundingStep);

        String words = step(2, "Nodes=n[1-2] CPU_IDs=0-3 Mem=4 GRES=", "1", environment, option);

        assertEquals(divide, words.contains("--cpus-per-task=4"), words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | gpu:4(IDX:0-3)                         | --comment=x  | --gres=gpu:4 --comment=x
            2 | gpu:a100:2(IDX:0-1),gpu:t4:2(IDX:2-3)  | --comment=x  | --gres=gpu:2 --comment=x
            4 | gpu:2(IDX:0-1)                         | --comment=x  | --gres=gpu:1 --comment=x
            2 | gpu:2(IDX:0-1)                         | --gres=gpu:2 | --gres=gpu:2
            2 | gpu:2(IDX:0-1)                         | --overlap    | --overlap
            """)
    void workersDivideTheGpusUnlessTheUserChooses(int workers, String gpus, String option, String expected) {
        String words = step(workers, "Nodes=n1 CPU_IDs=0-3 Mem=4 GRES=" + gpus, "1", IN_JOB, option);

        assertEquals(expected, words.replaceFirst(".*--exact ", ""));
    }
}
