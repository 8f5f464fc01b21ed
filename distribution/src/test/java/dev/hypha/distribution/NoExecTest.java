package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands of the archive on a machine whose temporary folder is mounted `noexec`.
@Tag("long")
@Timeout(300)
class NoExecTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DuckDB  | echo a >t.csv; hypha sql --file t=t.csv "select 1"
            RocksDB | HYPHA_CHECKPOINT_STORE=rocksdb HYPHA_CHECKPOINT_PATH=c hypha node --listen tcp://127.0.0.1:0
            SQLite  | HYPHA_DURABLE_PATH=d hypha node --listen tcp://127.0.0.1:0
            """)
    void aNativeLibraryNamesTheCause(String library, String command, @TempDir Path folder) throws Exception {
        assumeTrue(Programs.attempt("unshare", "-m", "true").exit() == 0, "needs the right to mount");
        // On a disk, because queries avoid a temporary folder that is in memory.
        String script = "mkdir tmp; mount --bind tmp tmp; mount -o remount,bind,noexec tmp;"
                + " export JDK_JAVA_OPTIONS=\"-XX:AOTMode=off -Djava.io.tmpdir=$PWD/tmp\";"
                + " hypha() { exec '" + Programs.HOME + "/bin/hypha' \"$@\"; }; " + command;

        try (ChildJvm hypha = ChildJvm.start(Programs.builder(List.of("unshare", "-m", "bash", "-ec", script))
                .directory(folder.toFile()))) {
            assertHas(hypha.await("HYP-RUN-017"), library, "is mounted noexec", "java.io.tmpdir");
        }
    }
}
