package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.support.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a detached run starts from, and what `hypha runs again` repeats. Its paths are those of the run's machine.
///
/// @param words the command line, from `run` on
/// @param folder the working folder; a relative one counts from that of the command
/// @param javaOptions those of the program's JVM
/// @param variables the names of `--env`, whose values are never stored
/// @param headJob the options of `sbatch`, if the program gets a job of its own
public record Launch(
        List<String> words,
        String folder,
        Code code,
        List<String> javaOptions,
        List<String> variables,
        Optional<List<String>> headJob) {

    /// A program as [dev.hypha.cli.internal.run.program.Program] has it, and the Hypha that runs it.
    public record Code(List<Jar> ofHypha, List<Jar> ofProgram, String mainClass, boolean seesDurable) {}

    /// An entry of a class path.
    ///
    /// @param keptAs its name in the run's folder, if a cache may delete the original
    public record Jar(String path, Optional<String> keptAs) {
        private static Jar of(JsonObject json) {
            return new Jar(json.text("path"), Optional.of(json.text("keptAs")).filter(name -> !name.isEmpty()));
        }

        private Map<String, Object> json() {
            JsonObject json = JsonObject.empty().set("path", path);
            keptAs.ifPresent(name -> json.set("keptAs", name));
            return json.fields();
        }
    }

    Launch in(String otherFolder) {
        return new Launch(words, otherFolder, code, javaOptions, variables, headJob);
    }

    Launch with(List<Jar> ofHypha, List<Jar> ofProgram) {
        return new Launch(
                words,
                folder,
                new Code(ofHypha, ofProgram, code.mainClass, code.seesDurable),
                javaOptions,
                variables,
                headJob);
    }

    List<Jar> jars() {
        return Stream.concat(code.ofHypha.stream(), code.ofProgram.stream()).toList();
    }

    static Launch of(JsonObject json) {
        return new Launch(
                json.texts("words"),
                json.text("folder"),
                new Code(
                        json.objects("hyphaJars").stream().map(Jar::of).toList(),
                        json.objects("programJars").stream().map(Jar::of).toList(),
                        json.text("mainClass"),
                        json.isTrue("seesDurable")),
                json.texts("javaOptions"),
                json.texts("variables"),
                json.has("headJob") ? Optional.of(json.texts("headJob")) : Optional.empty());
    }

    JsonObject json() {
        JsonObject json = JsonObject.empty()
                .set("words", words)
                .set("folder", folder)
                .set("mainClass", code.mainClass)
                .set("seesDurable", code.seesDurable)
                .set("programJars", code.ofProgram.stream().map(Jar::json).toList())
                .set("hyphaJars", code.ofHypha.stream().map(Jar::json).toList())
                .set("javaOptions", javaOptions)
                .set("variables", variables);
        headJob.ifPresent(options -> json.set("headJob", options));
        return json;
    }
}
