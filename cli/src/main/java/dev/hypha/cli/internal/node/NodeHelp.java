package dev.hypha.cli.internal.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// Lists the options of `hypha node` in groups, and those first that every node needs.
final class NodeHelp {
    private static final List<String> FIRST =
            List.of("--listen", "--peer", "--class-path", "--config", "--name", "--cluster");
    private static final List<String> SECURITY = List.of(
            "--directory",
            "--certificate",
            "--key",
            "--key-passphrase-file",
            "--trust",
            "--crl",
            "--policy",
            "--insecure");

    private NodeHelp() {}

    static String options(CommandLine.Help help) {
        Map<String, OptionSpec> left = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(
                                ofLaunchers(
                                        "--class-path", "Jars with your functions, separated as in a Java class path."),
                                ofLaunchers("--class-path-first", "Jars that replace Hypha's own libraries.")),
                        help.commandSpec().options().stream())
                .forEach(each -> left.put(each.longestName(), each));
        String first = list(help, FIRST.stream().map(left::remove).toList());
        String security = list(help, SECURITY.stream().map(left::remove).toList());
        return "%s%nTLS and permissions:%n%s%nOther options:%n%s%n"
                .formatted(first, security, list(help, List.copyOf(left.values())));
    }

    /// The launchers take these before Java starts.
    private static OptionSpec ofLaunchers(String name, String description) {
        return OptionSpec.builder(name)
                .type(String.class)
                .paramLabel("JARS")
                .description(description)
                .build();
    }

    private static String list(CommandLine.Help help, List<OptionSpec> options) {
        CommandLine.Help.Layout layout = help.createDefaultLayout();
        layout.addOptions(options, help.parameterLabelRenderer());
        return layout.toString();
    }
}
