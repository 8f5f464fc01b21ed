package dev.hypha;

import dev.hypha.spi.ValueCodec;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads what a throwable has beside its message, stack and causes, and makes one of a given class with that state.
/// No constructor of the application runs, because many of them build the message.
final class ThrowableState {
    /// The message that the constructor got, if `getMessage` is overridden.
    private static final String MESSAGE = "#message";

    /// Has the version of the format if the fields were sent, which a released node does not do.
    private static final String SENT = "#";

    private static final String VERSION = "1";

    /// The JDK lets nobody into its fields. For these classes, getters give the arguments of a constructor.
    private static final Map<String, List<String>> JDK_GETTERS = Map.of(
            "java.sql.SQLException", List.of("getMessage", "getSQLState", "getErrorCode"),
            "java.nio.file.FileSystemException", List.of("getFile", "getOtherFile", "getReason"),
            "java.net.URISyntaxException", List.of("getInput", "getReason", "getIndex"),
            "java.text.ParseException", List.of("getMessage", "getErrorOffset"),
            "java.time.format.DateTimeParseException", List.of("getMessage", "getParsedString", "getErrorIndex"));

    private ThrowableState() {}

    /// The state of a throwable; empty if it has none, or that cannot be read.
    static Map<String, String> of(Throwable thrown, @Nullable ValueCodec codec) {
        try {
            Class<?> type = thrown.getClass();
            if (!hasState(type)) {
                return Map.of();
            }
            Map<String, String> state = new HashMap<>(Map.of(SENT, VERSION));
            FieldValues values = new FieldValues(state, codec);
            for (Method getter : gettersOf(type)) {
                values.put("#" + getter.getName(), getter.getReturnType(), () -> getter.invoke(thrown));
            }
            if (overridesMessage(type)) {
                @Nullable String given = givenMessage(thrown);
                values.put(MESSAGE, String.class, () -> given);
            }
            for (Field field : fieldsOf(type)) {
                values.put(pathOf(field), field.getGenericType(), () -> {
                    field.setAccessible(true);
                    return field.get(thrown);
                });
            }
            return Collections.unmodifiableMap(state);
        } catch (Throwable e) {
            return Map.of(); // the failure itself must be reported, also without memory
        }
    }

    /// Makes a throwable with a message and a state, but without its stack and causes.
    ///
    /// @throws IllegalArgumentException if a part of the state is missing
    static Throwable create(Class<?> type, ThrowableData data) throws ReflectiveOperationException {
        if (hasState(type) && !VERSION.equals(data.fields().get(SENT))) {
            throw new IllegalArgumentException(
                    "its node has not sent its fields; upgrade that node, or for a durable call turn on durable.store-exception-fields");
        }
        FieldValues values = new FieldValues(data.fields(), NotedFrames.codec(data.frames()));
        @Nullable
        Object message = overridesMessage(type)
                ? values.get(MESSAGE, String.class)
                : data.message().isEmpty() ? null : data.message();
        List<@Nullable Object> arguments = new ArrayList<>();
        for (Method getter : gettersOf(type)) {
            arguments.add(
                    getter.getName().equals("getMessage")
                            ? message
                            : values.get("#" + getter.getName(), getter.getReturnType()));
        }
        if (arguments.isEmpty()) {
            arguments.add(message);
        }
        Throwable made = (Throwable) constructor(type).newInstance(arguments.toArray());
        for (Field field : fieldsOf(type)) {
            if (!field.trySetAccessible()) {
                throw new IllegalArgumentException(
                        "its field " + pathOf(field) + " is in a package that is not open; name a superclass");
            }
            field.set(made, values.get(pathOf(field), field.getGenericType()));
        }
        return made;
    }

    /// One that makes an object of a class, and runs only the constructor of its [#baseOf].
    private static Constructor<?> constructor(Class<?> type) throws ReflectiveOperationException {
        List<Class<?>> arguments = gettersOf(type).isEmpty()
                ? List.of(String.class)
                : gettersOf(type).stream().<Class<?>>map(Method::getReturnType).toList();
        Constructor<?> ofBase = Stream.of(baseOf(type).getConstructors())
                .filter(each -> each.getParameterCount() == arguments.size()
                        && IntStream.range(0, arguments.size())
                                .allMatch(i -> each.getParameterTypes()[i].isAssignableFrom(arguments.get(i))))
                .findAny()
                .orElseThrow();
        // The JDK keeps this class for libraries of serialization, but javac warns of it without a way to suppress
        // that.
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, ofBase);
    }

    private static boolean hasState(Class<?> type) throws NoSuchMethodException {
        return baseOf(type) != Throwable.class || !fieldsOf(type).isEmpty() || overridesMessage(type);
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return type == Throwable.class
                ? Stream.empty()
                : Stream.concat(Stream.of(type), hierarchy(Objects.requireNonNull(type.getSuperclass())));
    }

    private static Class<?> baseOf(Class<?> type) {
        return hierarchy(type)
                .filter(each -> JDK_GETTERS.containsKey(each.getName()))
                .findAny()
                .orElse(Throwable.class);
    }

    private static List<Method> gettersOf(Class<?> type) throws NoSuchMethodException {
        Class<?> base = baseOf(type);
        List<Method> getters = new ArrayList<>();
        for (String name : JDK_GETTERS.getOrDefault(base.getName(), List.of())) {
            getters.add(base.getMethod(name));
        }
        return getters;
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return hierarchy(type)
                .takeWhile(each -> !JDK_GETTERS.containsKey(each.getName()))
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .toList();
    }

    private static String pathOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    private static boolean isOpen(Class<?> type) {
        return type.getModule().isOpen(type.getPackageName(), ThrowableState.class.getModule());
    }

    private static boolean overridesMessage(Class<?> type) throws NoSuchMethodException {
        Class<?> owner = type.getMethod("getMessage").getDeclaringClass();
        return !isOfJdk(owner) && isOpen(owner);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    /// What `super.getMessage()` gives in the application's topmost class.
    private static @Nullable String givenMessage(Throwable thrown) throws Throwable {
        Class<?> topmost = hierarchy(thrown.getClass())
                .takeWhile(each -> !isOfJdk(each) && isOpen(each))
                .toList()
                .getLast();
        return (String) MethodHandles.privateLookupIn(topmost, MethodHandles.lookup())
                .findSpecial(topmost.getSuperclass(), "getMessage", MethodType.methodType(String.class), topmost)
                .invoke(thrown);
    }
}
