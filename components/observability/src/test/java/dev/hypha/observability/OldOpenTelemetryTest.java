package dev.hypha.observability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.observability.internal.GlobalTelemetry;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A node starts with the API that Spring Boot 4.0 selects, which has no `GlobalOpenTelemetry.isSet`.
class OldOpenTelemetryTest {
    /// Returns whether a node gets a listener, before and after the application sets the global instance.
    public static final class Application implements Supplier<List<Boolean>> {
        @Override
        public List<Boolean> get() {
            boolean before = new OpenTelemetryProvider().listener(Map.of()).isPresent();
            GlobalOpenTelemetry.set(OpenTelemetry.noop());
            return List.of(
                    before, new OpenTelemetryProvider().listener(Map.of()).isPresent());
        }
    }

    private static final class WithoutIsSet extends ClassLoader {
        WithoutIsSet() {
            super(OldOpenTelemetryTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (Stream.of(
                            GlobalOpenTelemetry.class,
                            GlobalTelemetry.class,
                            OpenTelemetryProvider.class,
                            Application.class)
                    .noneMatch(type -> name.startsWith(type.getName()))) {
                return super.loadClass(name, resolve);
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = ClassFile.of()
                        .transformClass(
                                ClassFile.of().parse(file.readAllBytes()),
                                ClassTransform.dropping(part -> name.equals(GlobalOpenTelemetry.class.getName())
                                        && part instanceof MethodModel method
                                        && method.methodName().equalsString("isSet")));
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @Test
    void theGlobalInstanceIsFoundAndNotSetByAsking() throws ReflectiveOperationException {
        Object application = new WithoutIsSet()
                .loadClass(Application.class.getName())
                .getConstructor()
                .newInstance();
        assertEquals(List.of(false, true), ((Supplier<?>) application).get());
    }
}
