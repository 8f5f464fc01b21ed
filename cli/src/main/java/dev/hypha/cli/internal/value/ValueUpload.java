package dev.hypha.cli.internal.value;

import dev.hypha.SharedValueException;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.blobs.SharingCatalogue;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.ProgressLines;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha value put`.
@Command(name = "put", description = "Shares a file for some time, and prints the key with which calls read it.")
final class ValueUpload extends ClusterCommand {
    @Parameters(paramLabel = "FILE", description = "The file.")
    private Path file = Path.of("");

    @Option(names = "--keep", paramLabel = "DURATION", description = "How long it lives (default: 1h).")
    private String keep = "1h";

    @Mixin
    private OutputFormat output = new OutputFormat();

    ValueUpload(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(new SharingCatalogue());
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        Duration time = ClientOptions.duration(keep);
        try (Share<MemorySegment> share =
                Sharing.of(runtime).file(surroundings().folder().resolve(file), new ProgressLines(err()))) {
            share.keepFor(time);
            if (output.isJson()) {
                OutputFormat.print(out(), Map.of("key", share.ref().key(), "remainingSeconds", time.toSeconds()));
            } else {
                out().println(share.ref().key());
            }
            return OK;
        } catch (IOException e) {
            throw new SharedValueException("HYP-SHARE-002 " + file + " cannot be shared: " + FileTrouble.of(e));
        }
    }
}
