package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// The main method of a program, which runs as under `java`: it may be an instance method, and may have no parameter.
public record MainMethod(Class<?> type, Method method) {
    /// Finds it, without initializing its class.
    ///
    /// @throws LaunchException if there is none
    public static MainMethod of(Program program) {
        try {
            Class<?> type = Class.forName(program.mainClass(), false, program.classes());
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                    .filter(MainMethod::isMain)
                    .max(Comparator.comparingInt(Method::getParameterCount))
                    .map(method -> new MainMethod(type, method))
                    .orElseThrow(() -> LaunchException.ofProgram(
                            type.getName() + " has no main method; name another class with --main"));
        } catch (ClassNotFoundException | LinkageError e) {
            throw LaunchException.ofProgram("the class " + program.mainClass() + " cannot be loaded: " + e
                    + "; give --main its name with the package, and --class-path its libraries");
        }
    }

    private static boolean isMain(Method method) {
        return method.getName().equals("main")
                && !Modifier.isPrivate(method.getModifiers())
                && (method.getParameterCount() == 0
                        || List.of(method.getParameterTypes()).equals(List.of(String[].class)));
    }

    /// Runs it, and waits for the threads that it has started, except daemons.
    ///
    /// @return false if it has thrown
    public boolean run(List<String> arguments) throws InterruptedException {
        ThreadGroup threads = new ThreadGroup("program");
        AtomicBoolean returned = new AtomicBoolean();
        Thread.ofPlatform()
                .group(threads)
                .name("main")
                .start(() -> returned.set(invoke(arguments)))
                .join();
        for (Optional<Thread> next = anyOf(threads); next.isPresent(); next = anyOf(threads)) {
            next.get().join();
        }
        return returned.get();
    }

    /// Whether the caller was called by the program's main method.
    public static boolean runsOnThisThread() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.skip(1).anyMatch(frame -> frame.getClassName().equals(MainMethod.class.getName())));
    }

    private static Optional<Thread> anyOf(ThreadGroup group) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && group.parentOf(thread.getThreadGroup()))
                .findAny();
    }

    private boolean invoke(List<String> arguments) {
        Object[] parameters =
                method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments.toArray(String[]::new)};
        try {
            method.setAccessible(true);
            method.invoke(Modifier.isStatic(method.getModifiers()) ? null : newInstance(), parameters);
            return true;
        } catch (ReflectiveOperationException e) {
            Throwable thrown = Objects.requireNonNullElse(e.getCause(), e);
            hideLauncher(thrown, e.getStackTrace().length);
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), thrown);
            return false;
        }
    }

    private Object newInstance() throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    /// Lets a stack trace end at the program's main method.
    private static void hideLauncher(Throwable thrown, int ownFrames) {
        StackTraceElement[] frames = thrown.getStackTrace();
        if (frames.length > ownFrames
                && Stream.of(frames).anyMatch(frame -> frame.getClassName().equals(MainMethod.class.getName()))) {
            thrown.setStackTrace(Arrays.copyOf(frames, frames.length - ownFrames));
        }
    }
}
