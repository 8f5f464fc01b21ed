package dev.hypha.cli.internal.support;

import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine.Option;

/// The option for the output format: a table for people, or JSON for programs.
public final class OutputFormat {
    private enum Format {
        TABLE,
        JSON
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "The output format: table or json (default: table).")
    private Format format = Format.TABLE;

    public boolean isJson() {
        return format == Format.JSON;
    }

    public static void print(PrintWriter out, Map<String, Object> json) {
        out.println(JsonOutput.of(json));
    }
}
