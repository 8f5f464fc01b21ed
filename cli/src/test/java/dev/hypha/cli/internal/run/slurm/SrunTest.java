package dev.hypha.cli.internal.run.slurm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SrunTest {
    private static final WorkerSize NO_SIZE = new WorkerSize(Optional.empty(), Optional.empty());

    private static String line(WorkerSize size, List<String> options, Map<String, String> environment) {
        return String.join("|", new Srun("hypha-1", size, options, environment).words());
    }

    @Test
    void theUsersOptionsComeAfterTheSizeAndEachWorkerStaysOneTask() {
        assertEquals(
                "srun|--job-name=hypha-1|--mpi=none|--cpus-per-task=4|--mem=1536M|-p|gpu|--comment=a b|-n9"
                        + "|--nodes=1|--ntasks=1|/bin/sh|-c|" + Srun.CANCEL_IF_DESERTED,
                line(
                        new WorkerSize(Optional.of(4), Optional.of(1536L << 20)),
                        List.of("-p gpu", "--comment=a b", "-n9"),
                        Map.of()));
    }

    @Test
    void aJobThatAnOptionNamesIsNeverCancelled() {
        assertEquals(
                "srun|--job-name=hypha-1|--mpi=none|--exact|--jobid=7|--nodes=1|--ntasks=1|/bin/sh",
                line(NO_SIZE, List.of("--jobid=7"), Map.of()));
    }

    @Test
    void workersHaveAllVariablesUnlessAnOptionOrTheBatchScriptSaysOtherwise() {
        Map<String, String> ofScript = Map.of("SLURM_EXPORT_ENV", "NONE");
        assertEquals(
                List.of(true, false, false, true),
                Stream.of(
                                new Srun("a", NO_SIZE, List.of(), Map.of()),
                                new Srun("a", NO_SIZE, List.of("--export=PATH"), Map.of()),
                                new Srun("a", NO_SIZE, List.of(), ofScript),
                                new Srun("a", NO_SIZE, List.of("--export=ALL,A=1"), ofScript))
                        .map(Srun::exportsAll)
                        .toList());
    }

    @Test
    void theLargestShareOfANodeIsFoundInSlurmsList() {
        assertEquals(8, SlurmGrant.mostCpus("4(x12),8"));
    }

    @Test
    void aStepLeavesTheRestOfItsNodeToTheOthers() {
        assertEquals(
                "srun|--job-name=hypha-1|--mpi=none|--cpus-per-task=2|--exact|--mem=0|--nodes=1|--ntasks=1|/bin/sh",
                line(
                        NO_SIZE,
                        List.of(),
                        Map.of("SLURM_JOB_ID", "7", "SLURM_CPUS_PER_TASK", "2", "SLURM_MEM_PER_NODE", "4000")));
    }
}
