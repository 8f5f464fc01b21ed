package dev.hypha.units.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.WireCodec;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.UnitException;
import dev.hypha.units.spi.UnitCode;
import dev.hypha.units.spi.UnitFiles;
import dev.hypha.units.spi.UnitKind;
import java.io.IOException;
import java.net.URL;
import java.sql.Driver;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Units that consist of jars.
public final class JavaKind implements UnitKind {
    /// For [java.util.ServiceLoader].
    public JavaKind() {}

    @Override
    public String name() {
        return "java";
    }

    @Override
    public void check(UnitFiles files, DistributedRuntime runtime) throws IOException {
        JarCheck.check(files);
    }

    @Override
    public UnitCode load(UnitFiles files, DistributedRuntime runtime) throws IOException {
        JarCheck.check(files); // this worker may have another JDK than those that took the upload
        URL[] jars = new URL[files.files().size()];
        for (int i = 0; i < jars.length; i++) {
            jars[i] = files.files().get(i).getValue().toUri().toURL();
        }
        Code code = new Code(new UnitClassLoader(files.version(), jars));
        var _ = DriverManager.getDrivers(); // it looks for the node's own drivers once, by the context class loader
        try {
            code.asUnit(() -> code.open(files, NodeBridge.of(runtime).units()));
            return code;
        } catch (RuntimeException | Error e) {
            code.close();
            Throwable cause = e instanceof ServiceConfigurationError && e.getCause() != null ? e.getCause() : e;
            throw new UnitException(
                    "HYP-UNIT-006 " + files.version() + " cannot be loaded: "
                            + (String.valueOf(e.getMessage()).startsWith("HYP-")
                                    ? e.getMessage()
                                    : cause
                                            + (cause instanceof SecurityException
                                                    ? "; if you merge signed jars, exclude their META-INF/*.SF, *.DSA and *.RSA"
                                                    : "; deploy it with all jars that it needs. A unit sees no library of the node")));
        }
    }

    private static final class Code implements UnitCode {
        private static final Logger LOG = NodeLog.of(JavaKind.class);

        private static final int BROKEN_DRIVERS_MAX = 20;

        private final UnitClassLoader classes;
        private CatalogueSet catalogues = CatalogueSet.of();
        private UnitHost.Setups setups = new UnitHost.Setups(Map.of(), () -> {});

        Code(UnitClassLoader classes) {
            this.classes = classes;
            Registrations.opened(classes);
        }

        void asUnit(Runnable work) {
            Thread thread = Thread.currentThread();
            @Nullable ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(classes);
            try {
                work.run();
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        void open(UnitFiles files, UnitHost host) {
            List<WireCodec<?>> codecs = new ArrayList<>();
            UnitPart.services(classes, WireCodec.class).forEach(codecs::add);
            catalogues = CatalogueSet.of(UnitPart.services(classes, Catalogue.class), codecs);
            loadDrivers();
            setups = host.setUp(files.version(), UnitPart.services(classes, NodeSetup.class), files.settings());
        }

        /// They register themselves. A merged jar may list one that it does not have.
        private void loadDrivers() {
            Iterator<Driver> drivers = ServiceLoader.load(Driver.class, classes).iterator();
            for (int failures = 0; failures < BROKEN_DRIVERS_MAX; failures++) {
                try {
                    drivers.forEachRemaining(_ -> {});
                    return;
                } catch (ServiceConfigurationError | LinkageError e) {
                    LOG.warn(
                            "HYP-UNIT-006 {} lists a JDBC driver that cannot be loaded: {}",
                            classes.getName(),
                            e.getMessage());
                }
            }
        }

        @Override
        public CatalogueSet catalogues() {
            return catalogues;
        }

        @Override
        public Map<Class<?>, Object> bindings() {
            return setups.bindings();
        }

        @Override
        public ClassLoader classes() {
            return classes;
        }

        @Override
        public void close() {
            try {
                asUnit(setups.closing());
            } finally {
                boolean unusedInterrupt = Thread.interrupted();
                unregister();
            }
        }

        /// The jars of a security provider stay open until the collector takes their loader.
        private void unregister() {
            try (var _ = Registrations.replaceSecurityProviders(classes) ? null : classes) {
                Registrations.removeOthers(classes);
            } catch (IOException | JMException | ReflectiveOperationException | RuntimeException | LinkageError e) {
                LOG.warn(
                        "HYP-UNIT-010 {} may stay in memory, as closing it has failed: {}",
                        classes.getName(),
                        e.toString());
            }
        }

        @Override
        public List<String> leftThreads() {
            return LeftThreads.of(classes);
        }
    }
}
