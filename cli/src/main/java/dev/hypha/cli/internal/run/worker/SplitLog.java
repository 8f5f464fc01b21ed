package dev.hypha.cli.internal.run.worker;

import ch.qos.logback.classic.spi.LogbackServiceProvider;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/// SLF4J's provider in a run whose program brings another one than Logback. That gets the program's lines, and those
/// of Hypha stay on standard error.
public final class SplitLog implements SLF4JServiceProvider {
    private static final String PROVIDERS = "META-INF/services/" + SLF4JServiceProvider.class.getName();
    private static final String PROVIDER_KEY = "slf4j.provider";
    private static final List<String> OF_HYPHA = List.of("dev.hypha.", "hypha.shaded.", "org.apache.fory.");

    /// SLF4J can pass nothing to a constructor.
    private static volatile @Nullable Parts prepared;

    private final SLF4JServiceProvider ofProgram =
            Objects.requireNonNull(prepared).ofProgram();
    private final ILoggerFactory ofHypha = Objects.requireNonNull(prepared).ofHypha();

    private record Parts(ILoggerFactory ofHypha, SLF4JServiceProvider ofProgram) {}

    /// For SLF4J.
    public SplitLog() {}

    /// Starts SLF4J with Logback, and without a warning of other providers.
    static void startLogback() {
        bind(LogbackServiceProvider.class.getName());
    }

    /// Starts SLF4J again if the program has another provider. This thread has the program's loader.
    ///
    /// @return whether it has one
    static boolean startIfNeeded(List<Path> programJars, ClassLoader classes) throws IOException {
        String name = System.getProperty(PROVIDER_KEY, providerIn(programJars).orElse(""));
        if (name.isEmpty() || name.equals(LogbackServiceProvider.class.getName())) {
            return false;
        }
        try {
            prepared = new Parts(
                    LoggerFactory.getILoggerFactory(),
                    Class.forName(name, true, classes)
                            .asSubclass(SLF4JServiceProvider.class)
                            .getConstructor()
                            .newInstance());
            Method reset = LoggerFactory.class.getDeclaredMethod("reset");
            reset.setAccessible(true);
            reset.invoke(null);
        } catch (ReflectiveOperationException | LinkageError e) {
            LoggerFactory.getLogger(SplitLog.class)
                    .warn("the program's log {} cannot start, so its lines appear here: {}", name, e.toString());
            return false;
        }
        bind(SplitLog.class.getName());
        return true;
    }

    private static void bind(String provider) {
        System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
        @Nullable String before = System.setProperty(PROVIDER_KEY, provider);
        try {
            var _ = LoggerFactory.getILoggerFactory();
        } finally {
            System.getProperties().compute(PROVIDER_KEY, (_, _) -> before); // child JVMs get all properties
        }
    }

    private static Optional<String> providerIn(List<Path> jars) throws IOException {
        for (Path each : jars) {
            try (ZipFile zip = new ZipFile(each.toFile())) {
                @Nullable ZipEntry list = zip.getEntry(PROVIDERS);
                if (list != null) {
                    return new String(zip.getInputStream(list).readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .map(line -> line.replaceFirst("#.*", "").strip())
                            .filter(line -> !line.isEmpty())
                            .findFirst();
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void initialize() {

        ofProgram.initialize();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name ->
                (OF_HYPHA.stream().anyMatch(name::startsWith) ? ofHypha : ofProgram.getLoggerFactory()).getLogger(name);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return ofProgram.getMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return ofProgram.getMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return ofProgram.getRequestedApiVersion();
    }
}
