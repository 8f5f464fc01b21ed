package dev.hypha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The one JVM in which a version of Hypha runs all seeds. It leaves its log and each result in a folder.
final class SeedRunner implements AutoCloseable {
    private static final Path PROGRAM = Path.of("src", "test", "programs", "seeds");

    private final Path folder;
    private final ChildJvm jvm;
    private final Set<Request> begun = new HashSet<>();

    /// A seed, and where its files are.
    ///
    /// @param options further ones for its tables or its workflow
    record Request(SeedKind kind, long seed, String place, String options) {
        Request with(String otherOptions) {
            return new Request(kind, seed, place, otherOptions);
        }

        /// That of its result.
        String fileName() {
            return (kind + "-" + seed + " " + options).strip() + ".txt";
        }
    }

    /// Compiles the program with a version of Hypha, so that it uses nothing that this version lacks.
    static Program program(List<Path> hypha) throws IOException {
        return Program.of("seeds", List.of(PROGRAM), ClassPath.withTests(hypha));
    }

    /// @param bucket the keys of the section `s3`
    SeedRunner(Program program, Path folder, Map<String, String> bucket) throws IOException {
        this.folder = Files.createDirectories(folder);
        Map<String, String> variables = new HashMap<>(Map.of(
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "HYPHA_S3_CACHE_FOLDER",
                folder.resolve("cache").toString()));
        bucket.forEach((key, value) ->
                variables.put("HYPHA_S3_" + key.toUpperCase(Locale.ROOT).replace('-', '_'), value));
        jvm = program.run(variables, "seeds.Main", List.of(folder.toString()));
    }

    /// Lets it begin, so that all versions work at the same time. A repeated request runs once.
    void begin(Request request) throws IOException {
        if (!begun.add(request)) {
            return;
        }
        assertRuns();
        String line = String.join(
                "\t",
                request.kind.name(),
                Long.toString(request.seed),
                request.place,
                request.options,
                file(request).toString());
        OutputStream requests = jvm.process().getOutputStream();
        requests.write((line + "\n").getBytes(UTF_8));
        requests.flush();
    }

    String result(Request request) throws IOException {
        begin(request);
        Path file = file(request);
        Await.until(file.toString(), () -> Files.exists(file) || !jvm.process().isAlive());
        assertRuns();
        return Files.readString(file);
    }

    private void assertRuns() {
        if (!jvm.process().isAlive()) {
            List<String> log = jvm.lines();
            throw new AssertionError("the JVM of " + folder.getFileName() + " has ended with:\n"
                    + String.join("\n", log.subList(Math.max(0, log.size() - 40), log.size())));
        }
    }

    private Path file(Request request) {
        return folder.resolve(request.fileName());
    }

    @Override
    public void close() throws IOException {
        jvm.close();
        Files.writeString(folder.resolve("log"), jvm.output());
    }
}
