package dev.hypha.cli.internal.support;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;

/// What commands use from outside. Tests replace it.
///
/// @param clock the source of the time
/// @param random the source of keys and serial numbers
/// @param prompt asks the user at the terminal
/// @param folder the folder to which default paths are relative
/// @param environment environment variables by name
public record Surroundings(
        InstantSource clock, SecureRandom random, Prompt prompt, Path folder, Map<String, String> environment) {
    public static Surroundings ofThisProcess() {
        return new Surroundings(
                InstantSource.system(), new SecureRandom(), Prompt.CONSOLE, Path.of(""), System.getenv());
    }
}
