package dev.hypha.spring.internal;

import dev.hypha.core.Catalogues;
import dev.hypha.spi.Catalogue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// Finds functions without a catalogue, in the application's packages and in the classes of its beans. Since JDK 23,
/// javac silently skips processors that the build does not name, and a worker would start without its functions.
final class ProcessorCheck {
    private ProcessorCheck() {}

    static void run(ConfigurableListableBeanFactory beans) {
        var unusedCatalogues = Catalogues.found(); // explains a list that names missing classes
        Set<String> catalogues = ServiceLoader.load(Catalogue.class, beans.getBeanClassLoader()).stream()
                .map(provider -> provider.type().getName().replace('$', '_'))
                .collect(Collectors.toSet());
        List<String> missing = Stream.concat(ofBeans(beans), ofPackages(beans))
                .filter(each -> !each.methods().isEmpty())
                .map(DeclaredFunctions::className)
                .filter(name -> !catalogues.contains(name.replace('$', '_') + "Catalogue"))
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new StartRefusal(
                    "HYP-BOOT-001 Hypha's annotation processor has not run for the functions of "
                            + String.join(", ", missing),
                    "add dev.hypha:processor to the annotationProcessorPaths of maven-compiler-plugin"
                            + " (in Gradle, to annotationProcessor), and make a clean build");
        }
    }

    private static Stream<DeclaredFunctions> ofBeans(ConfigurableListableBeanFactory beans) {
        Set<Class<?>> types = new HashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            for (Class<?> type = beans.getType(name, false); type != null; type = type.getSuperclass()) {
                if (!type.getName().startsWith("org.springframework.") && type.getClassLoader() != null) {
                    types.add(type);
                }
            }
        }
        return types.stream().map(DeclaredFunctions::of);
    }

    private static Stream<DeclaredFunctions> ofPackages(ConfigurableListableBeanFactory beans) {
        List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
        var resolver = new PathMatchingResourcePatternResolver(beans.getBeanClassLoader());
        List<Resource> files = new ArrayList<>();
        for (String name : packages) {
            try {
                files.addAll(List.of(resolver.getResources("classpath*:" + name.replace('.', '/') + "/**/*.class")));
            } catch (IOException e) {
                throw new UncheckedIOException("the classes of the package " + name + " cannot be listed", e);
            }
        }
        return files.stream().map(DeclaredFunctions::in);
    }
}
