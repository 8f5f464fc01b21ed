package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Spring applications find the properties, auto-configurations and beans of a released starter. They name these in
/// texts, so [PublicApiTest] cannot see them.
class SpringStarterTest {
    private static final String PROPERTIES = "META-INF/spring-configuration-metadata.json";
    private static final String CONFIGURATIONS =
            "META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports";

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.with("spring-boot-starter");
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyPropertyAndBeanIsThere(ReleasedState state) throws IOException {
        URLClassLoader loader = state.loader();
        Set<String> lost = facts(loader::findResource);
        assertTrue(lost.size() > 70, "the comparison is blind: it saw few properties");
        assertTrue(lost.contains("the bean hyphaRuntime"), "the comparison is blind: it saw no beans");
        lost.removeAll(facts(getClass().getClassLoader()::getResource));
        assertEquals("", String.join("\n", lost));
    }

    private static Set<String> facts(Function<String, URL> files) throws IOException {
        Set<String> facts = new TreeSet<>();
        for (Object each : (List<?>) JSON.std.mapFrom(read(files, PROPERTIES)).get("properties")) {
            Map<?, ?> property = (Map<?, ?>) each;
            facts.add("the property %s, a %s, by default %s"
                    .formatted(property.get("name"), property.get("type"), property.get("defaultValue")));
        }
        for (String name : new String(read(files, CONFIGURATIONS), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            facts.add("the auto-configuration " + name);
            ClassFile.of().parse(read(files, name.replace('.', '/') + ".class")).methods().stream()
                    .filter(SpringStarterTest::isBean)
                    .forEach(method -> facts.add("the bean " + method.methodName()));
        }
        return facts;
    }

    private static boolean isBean(MethodModel method) {
        return method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(each -> each.annotations().stream())
                .anyMatch(each -> each.classSymbol().displayName().equals("Bean"));
    }

    private static byte[] read(Function<String, URL> files, String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(files.apply(name), name).openStream()) {
            return in.readAllBytes();
        }
    }
}
