package dev.hypha.cli.internal.run.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.core.internal.reach.StateReads;
import dev.hypha.spi.internal.Digest;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Keeps what each function reads by the hashes of the program's jars, so that only the first run examines its code.
///
/// A warm start runs this, so it has loops where streams would have to be linked first.
record CachedReads(List<Path> jars, RunCache cache) {
    /// Raise the number when the analysis finds something else.
    private static final String FILE = "reads-1";

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    StateReads of(Class<?> function) throws IOException {
        StringBuilder inputs = new StringBuilder(function.getName());
        for (Path jar : jars) {
            inputs.append(' ').append(hashOf(jar));
        }
        Path file = cache.file(
                Digest.of(UTF_8.encode(inputs.toString())), FILE, made -> write(StateReads.of(function), made));
        try (var in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            return new StateReads(readNames(in), new TreeSet<>(readNames(in)), new TreeSet<>(readNames(in)));
        }
    }

    /// A jar of the cache is in a folder with the hash as its name.
    private String hashOf(Path jar) throws IOException {
        String folder = String.valueOf(jar.resolveSibling("").getFileName());
        return HASH.matcher(folder).matches() ? folder : cache.hashOf(jar);
    }

    private static void write(StateReads reads, Path file) throws IOException {
        try (var out = new DataOutputStream(Files.newOutputStream(file))) {
            for (Collection<String> names : List.of(reads.fields(), reads.properties(), reads.variables())) {
                out.writeInt(names.size());
                for (String name : names) {
                    out.writeUTF(name);
                }
            }
        }
    }

    private static List<String> readNames(DataInputStream in) throws IOException {
        List<String> names = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            names.add(in.readUTF());
        }
        return names;
    }
}
