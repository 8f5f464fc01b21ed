package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.core.internal.scheduling.ProgramLoad.Program;
import dev.hypha.core.internal.scheduling.Readings.Programs;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ProgramLoadTest {
    private static final List<Program> MIXED = List.of(
            new Program(1, true, 1), new Program(2, true, 1), new Program(3, false, 0.04), new Program(4, false, 0.04));

    @Test
    void programsThatWaitHaveRoomBesideThoseOfOthersThatCompute() {
        ProgramLoad load = new ProgramLoad(MIXED, false, true, true);

        assertEquals(Programs.USE_ALL_PROCESSORS, load.judge(child -> child <= 2, 2));
        assertEquals(Programs.EXCEED_PROCESSORS, load.judge(child -> child <= 2, 1));
        assertEquals(Programs.HAVE_ROOM, load.judge(child -> child > 2, 2));
        assertEquals(Programs.HAVE_ROOM, load.judgeMemory());
    }

    @Test
    void allProgramsShareTheMemory() {
        assertEquals(Programs.USE_ALL_MEMORY, new ProgramLoad(MIXED, false, false, false).judge(child -> child > 2, 2));
    }

    @Test
    void aNewProcessBelongsToTheNewestCallThatLacksOne() {
        ProgramOwners<String> owners = new ProgramOwners<>();
        Predicate<String> waitsForProgram = call -> !call.equals("downloads");
        owners.update(new TreeSet<>(List.of(5L, 10L, 11L)), List.of("downloads", "curl", "xz"), waitsForProgram);
        assertEquals(Optional.empty(), owners.of(5));
        assertEquals(Optional.of("xz"), owners.of(10));

        owners.update(new TreeSet<>(List.of(5L, 11L, 12L)), List.of("downloads", "curl", "xz"), waitsForProgram);
        assertEquals(Optional.empty(), owners.of(10));
        assertEquals(Optional.of("curl"), owners.of(11));
        assertEquals(Optional.of("xz"), owners.of(12));
    }
}
