package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;

import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A worker on the jars of a release, in a process of its own.
final class ReleasedJvm {
    private ReleasedJvm() {}

    /// @param main a class whose `main` calls [#work]
    /// @param moreJars modules beside those of a local runtime
    static ChildJvm start(String release, Class<?> main, TestDatabase database, String... moreJars) throws IOException {
        Path jars = Checkout.file("testing/compatibility/released/" + release);
        Stream<String> local = Stream.of(
                "annotations",
                "runtime-api",
                "runtime-core",
                "runtime-local",
                "codec",
                "checkpoint",
                "placement",
                "security",
                "transport",
                "membership",
                "checkpoint-jdbc",
                "durable");
        Stream<Path> released = Stream.concat(local, Stream.of(moreJars)).map(name -> jars.resolve(name + ".jar"));
        List<Path> others = JvmCommand.ownClassPath().stream()
                .filter(each -> !each.toString().contains("target")
                        || each.toString().contains("testkit-support")
                        || each.endsWith("test-classes"))
                .toList();
        ChildJvm worker = JvmCommand.of(
                        main,
                        database.keys().entrySet().stream()
                                .map(Object::toString)
                                .toArray(String[]::new))
                .classPath(Stream.concat(released, others.stream()).toList())
                .archiving(others.stream()
                        .filter(each -> !each.toString().contains("dev/hypha")) // these must stay behind the release
                        .toList())
                .start();
        assertHas(worker.await("runs "), release);
        return worker;
    }

    /// Runs the worker until it is terminated.
    ///
    /// @param keys the arguments of `main`
    /// @param atStart what the program does before [#start] returns
    static void work(String[] keys, Scripts scripts, Consumer<Durable> atStart) throws InterruptedException {
        work(keys, LocalRuntime.builder(), scripts, atStart);
    }

    static void work(String[] keys, LocalRuntimeBuilder builder, Scripts scripts, Consumer<Durable> atStart)
            throws InterruptedException {
        ChildJvm.endWithParent();
        LocalRuntime runtime = builder.functions(new ScriptsCatalogue())
                .bind(Scripts.class, scripts)
                .start();
        atStart.accept(Durable.start(
                runtime,
                DurableOptions.of(Stream.of(keys)
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(each -> each[0], each -> each[1])))));
        Runtime.getRuntime().addShutdownHook(new Thread(runtime::close));
        System.out.println(
                "runs " + Durable.class.getProtectionDomain().getCodeSource().getLocation());
        new CountDownLatch(1).await();
    }
}
