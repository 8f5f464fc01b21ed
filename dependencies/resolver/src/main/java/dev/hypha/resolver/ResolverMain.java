package dev.hypha.resolver;

import static java.nio.charset.StandardCharsets.UTF_8;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.TransferEvent;

/// Reads a request from standard input, and prints its progress. Each line of the request is a kind and a value:
///
/// - `library GROUP:ARTIFACT:TYPE:CLASSIFIER:VERSION`, of which the last two may be empty
/// - `provided GROUP:ARTIFACT`, which is left out wherever it occurs
/// - `repository ID=URL` and `property NAME=VALUE`
/// - `settings FILE`, `global-settings FILE` and `offline true`
final class ResolverMain {
    private final List<String> request;

    private ResolverMain(List<String> request) {
        this.request = request;
    }

    /// Writes the paths of the jars into a file; or the reason of a failure, and exits with 1.
    ///
    /// @param arguments that file
    /// @throws IOException if it cannot be written
    public static void main(String[] arguments) throws IOException {
        Path answer = Path.of(arguments[0]);
        try {
            Files.write(
                    answer,
                    new ResolverMain(new String(System.in.readAllBytes(), UTF_8)
                                    .lines()
                                    .toList())
                            .resolve());
        } catch (RepositoryException | RuntimeException e) {
            Files.writeString(answer, reasonOf(e));
            System.exit(1);
        }
    }

    private List<String> resolve() throws RepositoryException {
        System.setProperty("aether.dependencyCollector.impl", "bf"); // downloads POMs in parallel
        System.setProperty("aether.connector.requestTimeout", "60000"); // of silence; the default is half an hour
        System.setProperty("aether.connector.http.useSystemProperties", "true"); // such as https.proxyHost
        pairs("property").forEach(each -> System.setProperty(each.getKey(), each.getValue()));
        ContextOverrides.Builder overrides =
                ContextOverrides.create().withUserSettings(true).transferListener(new Progress());
        values("offline").forEach(_ -> overrides.offline(true));
        values("settings").forEach(file -> overrides.withUserSettingsXmlOverride(Path.of(file)));
        values("global-settings").forEach(file -> overrides.withGlobalSettingsXmlOverride(Path.of(file)));
        String local = System.getProperty("maven.repo.local");
        if (local != null) {
            overrides.withLocalRepositoryOverride(Path.of(local).toAbsolutePath());
        }
        List<RemoteRepository> named = pairs("repository").stream()
                .map(each -> new RemoteRepository.Builder(each.getKey(), "default", each.getValue()).build())
                .toList();
        if (!named.isEmpty()) {
            overrides.repositories(named).addRepositoriesOp(ContextOverrides.AddRepositoriesOp.REPLACE);
        }
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(overrides.build())) {
            return new Resolution(maven).jarsOf(values("library"), values("provided"));
        }
    }

    private List<String> values(String kind) {
        return request.stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1))
                .toList();
    }

    private List<Map.Entry<String, String>> pairs(String kind) {
        return values(kind).stream()
                .map(each -> each.split("=", 2))
                .map(pair -> Map.entry(pair[0], pair[1]))
                .toList();
    }

    /// The innermost message of the resolver names the file and the repository; the outer ones only repeat it.
    private static String reasonOf(Throwable failure) {
        List<String> messages = new ArrayList<>();
        for (Throwable each = failure; each != null; each = each.getCause()) {
            String message = each.getMessage() == null ? each.toString() : each.getMessage();
            if (each instanceof RepositoryException && message.startsWith("Could not")) {
                return message;
            } else if (messages.stream().noneMatch(outer -> outer.contains(message))) {
                messages.add(message);
            }
        }
        return String.join(": ", messages);
    }

    private static final class Progress extends AbstractTransferListener {
        @Override
        public void transferStarted(TransferEvent event) {
            String name = nameOf(event);
            long bytes = event.getResource().getContentLength();
            if (name.endsWith(".jar")) {
                System.out.println("downloading " + name
                        + (bytes < 0 ? "" : String.format(Locale.ROOT, " (%,d KB)", Math.ceilDiv(bytes, 1000))));
            }
        }

        @Override
        public void transferCorrupted(TransferEvent event) {
            System.out.println(nameOf(event) + ": " + event.getException().getMessage());
        }

        private static String nameOf(TransferEvent event) {
            String path = event.getResource().getResourceName();
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }
}
