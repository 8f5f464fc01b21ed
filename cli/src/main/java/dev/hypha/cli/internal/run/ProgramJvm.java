package dev.hypha.cli.internal.run;

import static java.lang.invoke.MethodType.methodType;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.program.ModuleAccess;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.List;
import org.apache.fory.platform.internal._JDKAccess;

/// Makes this JVM one that `java` could have started for the program. A second JVM would delay each run, and would
/// need forwarding of signals and of a debugger.
///
/// The JDK has no API for this but that of agents, which rules out the cache of classes. So this class calls what the
/// JDK's own launcher and agents call, with the access that the codec has anyway. Each step has a fallback.
record ProgramJvm(Messages messages) {
    /// The JDK runs its slots in order. That of all ordinary hooks is 1.
    private static final int LAST_SHUTDOWN_SLOT = 9;

    /// Lets the system class loader find the program's resources, such as `logback.xml`, and its plug-ins for the JDK.
    /// Mere classes stay off it, because the codec is slower for some types that two loaders have.
    void appendToClassPath(Program program) throws IOException {
        List<Path> jars = program.hasResources() ? program.jars() : List.of();
        ClassLoader system = ClassLoader.getSystemClassLoader();
        System.setProperty(
                "java.class.path",
                ClassPathEntry.pathOfThisJvm() + File.pathSeparator + ClassPathEntry.join(program.jars()));
        try {
            for (Path each : jars) {
                call(system, "appendToClassPathForInstrumentation", each.toString());
            }

        } catch (Throwable e) {
            messages.say("this Java keeps the program off the system class path (" + e
                    + "), so logback.xml and ClassLoader.getSystemResource find nothing; use Java 25");
        }
    }

    /// Lets a loader find the services of the JDK's tools, such as those of JShell. They belong to the system class
    /// loader, which is not among its parents.
    void showToolsTo(ClassLoader program) {
        try {
            Class<?> catalogs = Class.forName("jdk.internal.module.ServicesCatalog");
            MethodHandles.Lookup access = _JDKAccess._trustedLookup(catalogs);
            Object catalog = access.findStatic(catalogs, "getServicesCatalog", methodType(catalogs, ClassLoader.class))
                    .invoke(program);
            MethodHandle register = access.findVirtual(catalogs, "register", methodType(void.class, Module.class));
            for (Module each : ModuleLayer.boot().modules()) {
                if (ClassLoader.getSystemClassLoader().equals(each.getClassLoader())) {
                    register.invoke(catalog, each);
                }
            }
        } catch (Throwable e) {
            messages.say("this Java hides the services of its tools from the program (" + e
                    + "), so JShell does not start; use Java 25");
        }
    }

    void grant(ModuleAccess access) {
        try {
            call(
                    ModuleLayer.boot().findModule(access.module()).orElseThrow(),
                    access.opens() ? "implAddOpensToAllUnnamed" : "implAddExportsToAllUnnamed",
                    access.name());
        } catch (Throwable e) {
            messages.say("this Java does not apply the program's manifest (" + e + "); add " + access.option()
                    + " to JDK_JAVA_OPTIONS");
        }
    }

    /// Runs a task after the program's shutdown hooks, on the thread that ends the JVM.
    void afterShutdownHooks(Runnable task) {
        try {
            Class<?> shutdown = Class.forName("java.lang.Shutdown");
            _JDKAccess._trustedLookup(shutdown)
                    .findStatic(shutdown, "add", methodType(void.class, int.class, boolean.class, Runnable.class))
                    .invokeExact(LAST_SHUTDOWN_SLOT, false, task);
        } catch (Throwable e) {
            Runtime.getRuntime().addShutdownHook(new Thread(task, "hypha-run-end"));
        }
    }

    private static void call(Object target, String method, String argument) throws Throwable {
        _JDKAccess._trustedLookup(target.getClass())
                .findVirtual(target.getClass(), method, methodType(void.class, String.class))
                .invoke(target, argument);
    }
}
