package dev.hypha.processes.internal.child;

import dev.hypha.ThrowableData;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireCodec;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// The functions that a child serves, their object, and the codecs of their values.
final class ChildCode {
    /// For what leaves the node or is stored: checkpoints, and the fields of exceptions.
    final LazyCodec<ForyCodec> values = new LazyCodec<>(this::newCodec);

    /// For results, which only the parent reads, and which may so have the fixed form.
    final ValueCodec valuesForParent = new LazyCodec<>(
            () -> values.get().agreedWith(Set.copyOf(values.get().fixedForms())));

    private final Map<Long, ProcessFunction<?, ?>> functions = new HashMap<>();
    private ClassLoader classes = ChildCode.class.getClassLoader();
    private String name = "";
    private @Nullable Object receiver;
    private Callable<CatalogueSet> catalogues = CatalogueSet::of;

    private record Types(List<FunctionDescriptor<?, ?>> functions, Map<String, Class<?>> wireTypes)
            implements Catalogue {}

    /// Loads and initializes the class, and makes its object.
    void load(Setup setup) throws Throwable {
        name = setup.catalogue();
        for (Setup.Loader each : setup.loaders()) {
            classes = copy(each);
        }
        Thread.currentThread().setContextClassLoader(classes);
        Catalogue own = (Catalogue) create(setup.catalogue());
        catalogues = () -> withOtherTypes(own, setup);
        own.functions().forEach(each -> functions.put(each.id(), (ProcessFunction<?, ?>) each));
        ProcessClass owner = functions.values().iterator().next().owner();
        name = owner.name();
        Class.forName(name, true, classes);
        receiver = owner.newReceiver(setup.settings());
    }

    private ClassLoader copy(Setup.Loader loader) throws ReflectiveOperationException, IOException {
        URL[] urls = new URL[loader.urls().size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = URI.create(loader.urls().get(i)).toURL();
        }
        if (loader.type().equals(URLClassLoader.class.getName())) {
            return new URLClassLoader(urls, classes);
        }
        Constructor<?> constructor = Class.forName(loader.type()).getDeclaredConstructor(String.class, URL[].class);
        constructor.setAccessible(true);
        return (ClassLoader) constructor.newInstance(loader.setting(), urls);
    }

    private Object create(String type) throws ReflectiveOperationException {
        return classes.loadClass(type).getConstructor().newInstance();
    }

    private ForyCodec newCodec() {
        try {
            return ForyCodec.forFewValues(catalogues.call());
        } catch (Exception e) {
            throw new IllegalStateException("HYP-PROC-002 the process of " + name + " cannot load its types: " + e, e);
        }
    }

    private CatalogueSet withOtherTypes(Catalogue own, Setup setup) throws ReflectiveOperationException {
        Map<String, Class<?>> types = new HashMap<>();
        for (var each : setup.types().entrySet()) {
            types.put(each.getKey(), classes.loadClass(each.getValue()));
        }
        List<WireCodec<?>> codecs = new ArrayList<>();
        for (String each : setup.codecs()) {
            codecs.add((WireCodec<?>) create(each));
        }
        return CatalogueSet.of(List.of(own, new Types(List.of(), types)), codecs);
    }

    String name() {
        return name;
    }

    ClassLoader classes() {
        return classes;
    }

    @Nullable
    Object receiver() {
        return receiver;
    }

    ProcessFunction<?, ?> function(long id) {
        return Objects.requireNonNull(functions.get(id), "the class has changed on disk; restart its node");
    }

    void close() {
        try {
            if (receiver instanceof AutoCloseable resource) {
                resource.close();
            }
        } catch (Exception e) {
            System.err.print(ThrowableData.of(e).stackTrace());
        }
    }
}
