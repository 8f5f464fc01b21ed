package dev.hypha.cli.internal.run.description;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.spi.internal.JvmDefaults;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// All that decides what the code of a run does. It is fixed before the program starts, and each worker starts from
/// it, also one that replaces another.
///
/// @param options those of the program's JVM
/// @param defaults the options that give a JVM the program's zone, locale and charset
public record RunDescription(Program program, JvmOptions options, List<String> defaults, ForWorkers workers) {
    private static final Pattern IS_DEFAULT =
            Pattern.compile("user\\.(timezone|language|script|country|region|variant)\\b|file\\.encoding$");

    /// What the command line says of the workers.
    ///
    /// @param javaOptions those of `-J`, which override the program's
    /// @param variables those of `--env`
    /// @param settings for the program's setups
    /// @param keepDefaults whether hosts keep their own zone, locale and charset
    /// @param preparation the command of `--prepare`
    public record ForWorkers(
            List<String> javaOptions,
            Map<String, String> variables,
            Map<String, String> settings,
            boolean keepDefaults,
            Optional<String> preparation) {
        public static final ForWorkers NOTHING = new ForWorkers(List.of(), Map.of(), Map.of(), false, Optional.empty());
    }

    /// Describes a program that runs in this JVM.
    public static RunDescription of(Program program, JvmOptions options, ForWorkers workers) {
        Set<String> overridden =
                JvmOptions.of(workers.javaOptions()).properties().keySet();
        List<String> defaults = new ArrayList<>();
        if (!workers.keepDefaults()) {
            defaults.add(JvmDefaults.zoneOption());
            defaults.add("-Dfile.encoding=" + Charset.defaultCharset());
            if (!overridden.contains("user.language")) { // else the parts of two locales would mix
                defaults.addAll(JvmDefaults.localeOptions());
            }
        }
        return new RunDescription(
                program,
                options.only(name ->
                        !overridden.contains(name) && !IS_DEFAULT.matcher(name).lookingAt()),
                defaults,
                workers);
    }

    /// The properties that name files or proxies of this machine, and so would mislead another one.
    public Set<String> propertiesOfThisMachine() {
        return options.only(JvmOptions::isOfOneMachine).properties().keySet();
    }

    /// The same without [#propertiesOfThisMachine].
    public RunDescription forOtherMachines() {
        return new RunDescription(program, options.only(name -> !JvmOptions.isOfOneMachine(name)), defaults, workers);
    }

    /// For a worker's command line, which all users of its machine can read.
    public List<String> workerArguments() {
        return Stream.of(defaults, options.only(JvmOptions::isReadAtStart).arguments(), workers.javaOptions())
                .flatMap(List::stream)
                .toList();
    }

    /// The properties that [#workerArguments] lacks. They may be passwords.
    public Map<String, String> privateProperties() {
        return options.only(name -> !JvmOptions.isReadAtStart(name)).properties();
    }

    /// What can change the result of a function, beside its code and this JVM's defaults.
    public Map<String, String> conditions() {
        Map<String, String> conditions = new TreeMap<>();
        for (JvmOptions each : List.of(options, JvmOptions.of(workers.javaOptions()))) {
            each.only(name -> !JvmOptions.isOfOneMachine(name))
                    .properties()
                    .forEach((name, value) -> conditions.put("property " + name, value));
        }
        workers.variables().forEach((name, value) -> conditions.put("variable " + name, value));
        workers.settings().forEach((name, value) -> conditions.put("setting " + name, value));
        if (workers.keepDefaults()) {
            conditions.put("option --host-defaults", "true");
        }
        workers.preparation().ifPresent(command -> conditions.put("option --prepare", command));
        return conditions;
    }
}
