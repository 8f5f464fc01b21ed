package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.program.WorkerJars;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files for the hosts of one run. The first host that needs some prepares them for all. Thread safe.
public final class Shipment {
    private final RunCache cache;
    private final Messages messages;
    private final UploadProgress progress;
    private @Nullable Jars jars;
    private @Nullable ShippedFile java;

    record Jars(List<ShippedFile> ofHypha, List<ShippedFile> ofProgram) {
        List<ShippedFile> all() {
            return Stream.concat(ofHypha.stream(), ofProgram.stream())
                    .distinct()
                    .toList();
        }
    }

    public Shipment(RunCache cache, Messages messages) {
        this.cache = cache;
        this.messages = messages;
        progress = new UploadProgress(messages, System::nanoTime);
    }

    /// Sends the files that a host lacks, and returns those. One with the wrong size was cut off by a crash of the
    /// host.
    List<ShippedFile> sendMissing(String host, RemoteShell shell, List<ShippedFile> files)
            throws IOException, InterruptedException {
        String present =
                " " + shell.call("sizes", files.stream().map(ShippedFile::name).toList()) + " ";
        List<ShippedFile> missing = files.stream()
                .filter(file -> !present.contains(" " + file.bytes() + " " + file.name() + " "))
                .toList();
        if (missing.isEmpty()) {
            return missing;
        }
        messages.say(host, "sending " + ShippedFile.describe(missing));
        try (UploadProgress.Upload upload =
                progress.begin(missing.stream().mapToLong(ShippedFile::bytes).sum())) {
            for (ShippedFile each : missing) {
                shell.upload(each, upload);
            }
        }
        var _ = shell.call("end_receiving");
        return missing;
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
