package dev.hypha.compatibility;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An object or a class of any version of Hypha, whose members are used by name.
///
/// @param value an object, or a class for its static members
record Reflected(Object value) {
    static Reflected type(ClassLoader loader, String name) throws ClassNotFoundException {
        return new Reflected(loader.loadClass(name));
    }

    Reflected call(String name, Object... arguments) throws ReflectiveOperationException {
        Method method = fitting(
                Stream.concat(Stream.of(owner().getMethods()), Stream.of(owner().getDeclaredMethods()))
                        .filter(each -> each.getName().equals(name)),
                name,
                arguments);
        return new Reflected(method.invoke(value, arguments));
    }

    Reflected create(Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = fitting(Stream.of(owner().getDeclaredConstructors()), "new", arguments);
        return new Reflected(constructor.newInstance(arguments));
    }

    Reflected constant(String name) throws ReflectiveOperationException {
        Field field = owner().getDeclaredField(name);
        field.setAccessible(true);
        return new Reflected(field.get(null));
    }

    private Class<?> owner() {
        return value instanceof Class<?> type ? type : value.getClass();
    }

    private <E extends Executable> E fitting(Stream<E> all, String name, Object[] arguments)
            throws NoSuchMethodException {
        E found = all.filter(each -> takes(each.getParameterTypes(), arguments))
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(owner().getName() + "." + name));
        found.setAccessible(true);
        return found;
    }

    private static boolean takes(Class<?>[] parameters, Object[] arguments) {
        return parameters.length == arguments.length
                && IntStream.range(0, arguments.length)
                        .allMatch(i -> MethodType.methodType(parameters[i])
                                .wrap()
                                .returnType()
                                .isInstance(arguments[i]));
    }
}
