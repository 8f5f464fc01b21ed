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
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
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
            throw new UnitException("HYP-UNIT-006 " + files.version() + " cannot be loaded: "
                    + (String.valueOf(e.getMessage()).startsWith("HYP-")
                            ? e.getMessage()
                            : cause + "; deploy it with all jars that it needs. A unit sees no library of the node"));
        }
    }

    private static final class Code implements UnitCode {
        private static final Logger LOG = NodeLog.of(JavaKind.class);

        private final UnitClassLoader classes;
        private CatalogueSet catalogues = CatalogueSet.of();
        private UnitHost.Setups setups = new UnitHost.Setups(Map.of(), () -> {});

        Code(UnitClassLoader classes) {
            this.classes = classes;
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
            var _ = UnitPart.services(classes, Driver.class); // they register themselves
            setups = host.setUp(files.version(), UnitPart.services(classes, NodeSetup.class), files.settings());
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
            try (classes) {
                asUnit(setups.closing());
                ((Runnable) classes.adopt(DriverRemoval.class).getConstructor().newInstance()).run();
            } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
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
