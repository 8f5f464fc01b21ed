package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.program.WorkerJars;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files for the hosts of one run. The first host that needs some prepares them for all. Thread safe.
public final class Shipment {
    /// They share one uplink, so the first hosts can work while the others wait.
    private static final int UPLOADS_AT_ONCE = 8;

    /// `host.sh` ends after two minutes of silence.
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

    private final Semaphore uploads = new Semaphore(UPLOADS_AT_ONCE, true);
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

    /// Sends the files that a host lacks, and returns those.
    List<ShippedFile> sendMissing(String host, RemoteShell shell, List<ShippedFile> files) throws InterruptedException {
        List<ShippedFile> missing = missing(shell, files);
        if (missing.isEmpty()) {
            return missing;
        }
        boolean hasWaited = !uploads.tryAcquire(0, TimeUnit.SECONDS);
        while (hasWaited && !uploads.tryAcquire(SIGN_OF_LIFE.toSeconds(), TimeUnit.SECONDS)) {
            var _ = shell.call("stay");
        }
        try {
            send(host, shell, hasWaited ? missing(shell, missing) : missing); // hosts may share their cache
        } finally {
            uploads.release();
        }
        return missing;
    }

    /// One with the wrong size was cut off by a crash of the host.
    private static List<ShippedFile> missing(RemoteShell shell, List<ShippedFile> files) throws InterruptedException {
        String present =
                " " + shell.call("sizes", files.stream().map(ShippedFile::name).toList()) + " ";
        return files.stream()
                .filter(file -> !present.contains(" " + file.bytes() + " " + file.name() + " "))
                .toList();
    }

    private void send(String host, RemoteShell shell, List<ShippedFile> files) throws InterruptedException {
        if (files.isEmpty()) {
            return;
        }
        messages.say(host, "sending " + ShippedFile.describe(files));
        try (UploadProgress.Upload upload =
                progress.begin(files.stream().mapToLong(ShippedFile::bytes).sum())) {
            for (ShippedFile each : files) {
                shell.upload(each, upload);
            }
        }
        var _ = shell.call("end_receiving");
    }

    synchronized Jars jarsOf(Program program) throws IOException {
        if (jars == null) {
            jars = new Jars(hashed(WorkerJars.of(program, cache)), hashed(program.jars()));
        }
        return jars;
    }

    /// Returns its home on the host.
    String findOrSendJava(Machine machine, RemoteShell shell) throws IOException, InterruptedException {
        String version = Integer.toString(Runtime.version().feature());
        String found = shell.call("find_java", version, LinkedJava.name());
        if (!found.isEmpty()) {
            return found;
        }
        String system = shell.call("system");
        if (!LinkedJava.runsOn(system)) {
            throw LaunchException.ofWorker("it has no Java " + version + ", and this machine's does not run on "
                    + system + "; " + machine.remedyForJava());
        }
        messages.say(machine.name(), "has no Java " + version + ", and gets a copy of this machine's");
        ShippedFile archive = java();
        var _ = sendMissing(machine.name(), shell, List.of(archive));
        return shell.call("unpack_java", archive.name(), LinkedJava.name());
    }

    private synchronized ShippedFile java() throws IOException {
        if (java == null) {
            java = ShippedFile.of(LinkedJava.archive(cache), cache);
        }
        return java;
    }

    List<ShippedFile> hashed(List<Path> paths) throws IOException {
        List<ShippedFile> files = new ArrayList<>();
        for (Path each : paths) {
            files.add(ShippedFile.of(each, cache));
        }
        return files;
    }
}
