package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.hosts.HostSetup;
import dev.hypha.cli.internal.run.kubernetes.Kubectl;
import dev.hypha.cli.internal.run.kubernetes.PodMachine;
import dev.hypha.cli.internal.run.kubernetes.PodPool;
import dev.hypha.cli.internal.run.kubernetes.PodTemplate;
import dev.hypha.cli.internal.run.kubernetes.RunJob;
import dev.hypha.cli.internal.run.workers.HostGroup;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for workers in pods.
final class KubernetesOptions implements HostOptions {
    @Option(
            names = "--kubernetes",
            paramLabel = "N",
            description = "In so many pods, through kubectl; by default each has 1 processor and 2GB.")
    private @Nullable Integer count;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The context of kubectl (default: the current one).")
    private @Nullable String context;

    @Option(names = "--namespace", paramLabel = "NAME", description = "Their namespace (default: that of the context).")
    private @Nullable String namespace;

    @Option(names = "--image", paramLabel = "IMAGE", description = "Their image (default: eclipse-temurin:25-jre).")
    private @Nullable String image;

    @Option(
            names = "--java-image",
            paramLabel = "IMAGE",
            description = "Copy Java from this image, such as eclipse-temurin:25-jre, if --image has none.")
    private @Nullable String javaImage;

    @Option(
            names = "--pod-template",
            paramLabel = "FILE",
            description = "A Pod in YAML with the rest, such as volumes, GPUs or tolerations.")
    private @Nullable Path template;

    @Override
    public String option() {
        return "--kubernetes";
    }

    @Override
    public HostGroup hosts(HostSetup setup) {
        List<String> names =
                scheduledWorkers(count, "--context, --namespace, --image, --java-image and --pod-template need");
        RunJob job = new RunJob(
                HostOptions.newJobName(),
                names.size(),
                new PodTemplate(
                        Optional.ofNullable(template).map(KubernetesOptions::read),
                        Optional.ofNullable(image),
                        Optional.ofNullable(javaImage),
                        setup.size()),
                new Kubectl(Optional.ofNullable(context), Optional.ofNullable(namespace)),
                setup.grace(),
                setup.messages());
        PodPool pool = new PodPool(job, setup.messages());
        return new HostGroup(
                HostGroup.Kind.KUBERNETES,
                setup.on(names.stream().map(name -> new PodMachine(name, pool)).toList()),
                false,
                pool);
    }

    private static String read(Path file) {
        try {
            return TextFiles.read(file);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("--pod-template " + file + " is not UTF-8; save it in that encoding", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "--pod-template " + file + " cannot be read (" + FileTrouble.of(e) + ")", e);
        }
    }
}
