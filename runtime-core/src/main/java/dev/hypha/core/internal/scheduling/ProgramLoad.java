package dev.hypha.core.internal.scheduling;

import java.util.List;
import java.util.function.LongPredicate;

/// One reading of the child processes of a JVM, and of their descendants.
///
/// @param isFirst whether no recent reading came before, so that their use of processors is unknown
/// @param isBusy whether the machine or the container has no idle processor
/// @param hasMemory whether as much again as the programs have would fit
public record ProgramLoad(List<Program> programs, boolean isFirst, boolean isBusy, boolean hasMemory) {
    /// The part of their time from which processors count as busy.
    public static final double BUSY = 0.85;

    /// Programs that each use less of a processor are not why the machine is busy.
    private static final double IDLE = 0.05;

    /// One process.
    ///
    /// @param child the id of the JVM's child process that it is, or descends from
    /// @param used the processors that it has used since the last reading
    public record Program(long child, boolean isRunnable, double used) {}

    /// Says whether there is room for more programs like those of some children.
    public Readings.Programs judge(LongPredicate children, int processors) {
        List<Program> own =
                programs.stream().filter(each -> children.test(each.child)).toList();
        long runnable = own.stream().filter(Program::isRunnable).count();
        double used = own.stream().mapToDouble(Program::used).sum();
        if (runnable > processors && 2 * runnable >= own.size()) { // else most wait, and a few begin
            return Readings.Programs.EXCEED_PROCESSORS;
        }
        if (isFirst || runnable >= processors || used > BUSY * processors || (isBusy && used > IDLE * own.size())) {
            return Readings.Programs.USE_ALL_PROCESSORS;
        }
        return judgeMemory();
    }

    /// The same for calls whose number the user has chosen, so that they may share the processors.
    public Readings.Programs judgeMemory() {
        return hasMemory ? Readings.Programs.HAVE_ROOM : Readings.Programs.USE_ALL_MEMORY;
    }
}
