package dev.hypha.build;

import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Named;
import javax.inject.Singleton;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/// A javac for Maven that keeps the classes of its processor path from one compilation to the next.
///
/// Plain javac loads them anew each time. For Error Prone that means thousands of classes, which the JVM then verifies,
/// interprets and compiles again, twice for each module.
@Named("reusing-javac")
@Singleton
public final class ReusingJavac extends JavacCompiler {
    /// The place of the options among the arguments of [JavaCompiler#getTask].
    private static final int OPTIONS = 3;

    private final Map<List<Path>, ClassLoader> loaders = new ConcurrentHashMap<>();

    /// Called by Maven.
    public ReusingJavac() {}

    @Override
    protected InProcessCompiler inProcessCompiler() {
        return new JavaxToolsCompiler() {
            @Override
            protected JavaCompiler newJavaCompiler() {
                JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
                return proxy(JavaCompiler.class, (proxy, method, arguments) -> {
                    if (method.getName().equals("getTask") && arguments[OPTIONS] instanceof List<?> options) {
                        arguments[OPTIONS] =
                                options.stream().filter(ReusingJavac::isUseful).toList();
                    }
                    Object result = call(javac, method, arguments);
                    return result instanceof StandardJavaFileManager files ? reusing(files) : result;
                });
            }
        };
    }

    /// Maven asks for a table of names that avoids a leak of old JDKs. It decodes a name each time that Error Prone
    /// looks at one.
    private static boolean isUseful(Object option) {
        return !option.toString().startsWith("-XDuseUnsharedTable");
    }

    private StandardJavaFileManager reusing(StandardJavaFileManager files) {
        return proxy(StandardJavaFileManager.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("getClassLoader")
                    || arguments[0] != StandardLocation.ANNOTATION_PROCESSOR_PATH) {
                return call(files, method, arguments);
            }
            List<Path> path = new ArrayList<>();
            files.getLocationAsPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH).forEach(path::add);
            // javac would close a URLClassLoader.
            return new ClassLoader(loaders.computeIfAbsent(path, ReusingJavac::load)) {};
        });
    }

    private static ClassLoader load(List<Path> path) {
        URL[] urls = new URL[path.size()];
        try {
            for (int at = 0; at < urls.length; at++) {
                urls[at] = path.get(at).toUri().toURL();
            }
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
        return new URLClassLoader(urls, ClassLoader.getSystemClassLoader());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ReusingJavac.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
