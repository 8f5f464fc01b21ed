package dev.hypha.durable;

import dev.hypha.DataFile;
import dev.hypha.annotations.DistributedFunction;
import java.nio.file.Path;

/// Not among the [Scripts], which also run on the jars of releases that have no [DataFile].
final class Reports {
    private Reports() {}

    @DistributedFunction(name = "test.report")
    static DataFile report() {
        return DataFile.of(Path.of("report"));
    }
}
