package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.program.WorkerJars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files for the hosts of one run. The first host that needs some prepares them for all. Thread safe.
public final class Shipment {
    private final RunCache cache;
    private @Nullable Jars jars;
    private @Nullable ShippedFile java;

    record Jars(List<ShippedFile> ofHypha, List<ShippedFile> ofProgram) {
        List<ShippedFile> all() {
            return Stream.concat(ofHypha.stream(), ofProgram.stream())
                    .distinct()
                    .toList();
        }
    }

    public Shipment(RunCache cache) {
        this.cache = cache;
    }

    synchronized Jars jarsOf(Program program) throws IOException {
        if (jars == null) {
            jars = new Jars(hashed(WorkerJars.of(program, cache)), hashed(program.jars()));
        }
        return jars;
    }

    synchronized ShippedFile java() throws IOException {
        if (java == null) {
            java = ShippedFile.of(LinkedJava.archive(cache), cache);
        }
        return java;
    }

    private List<ShippedFile> hashed(List<Path> paths) throws IOException {
        List<ShippedFile> files = new ArrayList<>();
        for (Path each : paths) {
            files.add(ShippedFile.of(each, cache));
        }
        return files;
    }
}
