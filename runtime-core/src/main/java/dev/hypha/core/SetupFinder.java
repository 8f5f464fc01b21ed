package dev.hypha.core;

import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import org.jspecify.annotations.Nullable;

/// Finds the [NodeSetup]s on the class path. If one cannot be used, the error names the class and its jar.
final class SetupFinder {
    static final String LIST = "META-INF/services/" + NodeSetup.class.getName();

    private SetupFinder() {}

    /// @throws IllegalStateException `HYP-RUN-008` if one cannot be loaded
    static List<NodeSetup> find() {
        try {
            return Services.loadWithUnit(NodeSetup.class);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new IllegalStateException("HYP-RUN-008 " + reason(e), e);
        }
    }

    /// Describes a class with its jar, for messages.
    static String named(Class<?> type) {
        @Nullable CodeSource source = type.getProtectionDomain().getCodeSource();
        return type.getName()
                + (source == null || source.getLocation() == null ? "" : " of " + file(source.getLocation()));
    }

    private static String reason(Throwable error) {
        try {
            for (ClassLoader loader : Services.loadersWithUnit(NodeSetup.class)) {
                for (URL list : Collections.list(loader.getResources(LIST))) {
                    for (String name : names(list)) {
                        Optional<String> trouble = trouble(loader, name);
                        if (trouble.isPresent()) {
                            String place = file(URI.create(list.toString().replace(LIST, ""))
                                    .toURL());
                            return "the node setup " + name + ", which " + place + " lists in " + LIST + ", "
                                    + trouble.get();
                        }
                    }
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            error.addSuppressed(e);
        }
        return "the node setups cannot be loaded: " + error.getMessage()
                + "; a list has the full name of a class on each"
                + " line, in UTF-8 without a byte order mark: correct it, or leave its jar out";
    }

    private static List<String> names(URL list) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = list.openStream()) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String name = line.replaceFirst("#.*", "").strip();
                if (!name.isEmpty() && Character.isJavaIdentifierStart(name.charAt(0))) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    /// Describes the problem of a class that a service list names, and the solution; empty if the class can
    /// be used.
    private static Optional<String> trouble(ClassLoader loader, String name) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (!NodeSetup.class.isAssignableFrom(type)) {
                return Optional.of("does not implement " + NodeSetup.class.getName() + "; let it, or drop the line");
            }
            type.getConstructor().newInstance();
            return Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.of("is not there; correct the line, or put the jar that has the class on the class path");
        } catch (LinkageError e) {
            return Optional.of("needs what is not there (" + e
                    + "); put the jars that it was compiled with on the class" + " path too");
        } catch (InvocationTargetException e) {
            return Optional.of("cannot be made, as its constructor throws " + e.getCause());
        } catch (ReflectiveOperationException e) {
            return Optional.of("cannot be made; it must be a public class, not abstract, and have a public constructor"
                    + " without parameters");
        }
    }

    /// The path of a jar or a folder.
    private static String file(URL location) {
        String text = location.toString().replaceFirst("^jar:", "").replaceFirst("!/$", "");
        try {
            return Path.of(URI.create(text)).toString();
        } catch (RuntimeException e) {
            return text; // a jar within a jar
        }
    }
}
