package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Configurations that were written for a released version can be read, and have the same meaning.
@Tag("process")
class ConfigurationTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyKeyIsThereWithItsDefaultAndVariable(ReleasedState state) throws Exception {
        URLClassLoader loader = state.loader();
        Map<String, String> then = ReleasedState.within(loader, () -> keys(releasedKeys(loader)));
        Map<String, String> now = keys(todaysKeys());
        now.keySet().retainAll(then.keySet());

        assertTrue(then.size() > 40, () -> "the comparison is blind: it saw " + then);
        assertEquals(then, now);
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyOptionOfACheckpointStoreIsThere(ReleasedState state) throws Exception {
        URLClassLoader loader = state.loader();
        Map<String, CheckpointStoreProvider> now = new TreeMap<>();
        ServiceLoader.load(CheckpointStoreProvider.class).forEach(each -> now.put(each.name(), each));
        Class<?> type = loader.loadClass(CheckpointStoreProvider.class.getName());
        Set<String> seen = new TreeSet<>();
        for (Object then : ServiceLoader.load(type, loader)) {
            String name = (String) type.getMethod("name").invoke(then);
            seen.add(name);
            CheckpointStoreProvider same = now.get(name);
            assertNotNull(same, () -> "there is no store " + name);
            assertTrue(
                    same.options()
                            .containsAll((Set<?>) type.getMethod("options").invoke(then)),
                    name);
            assertTrue(
                    ((Set<?>) type.getMethod("requiredOptions").invoke(then)).containsAll(same.requiredOptions()),
                    name);
            assertEquals(type.getMethod("isShared").invoke(then), same.isShared(), name);
        }
        assertEquals(state.has("storage-s3"), seen.remove("s3"));
        assertEquals(Set.of("file", "jdbc", "memory", "redis", "rocksdb"), seen);
    }

    /// Released commands for operators took the cluster and several peers from variables, and several peers from one
    /// option.
    @Test
    @Timeout(300)
    void commandsFindTheClusterAsBefore() throws Exception {
        Program program = Program.build("today", "then", ClassPath.all());
        try (ChildJvm node = program.node(1)) {
            String peers = node.endpoint() + "," + node.endpoint();
            Map<String, String> variables = Map.of("HYPHA_CLUSTER", "shop", "HYPHA_PEERS", peers);
            List<String> command = List.of("node", "ls", "-o", "json");
            try (ChildJvm list = program.run(variables, "dev.hypha.cli.Main", command)) {
                list.await("\"state\"");
            }
            String[] place = {"--peer", peers, "--cluster", "shop"};
            String nodes = Commands.run(Commands.of(getClass().getClassLoader()), place, "node", "ls");
            assertTrue(nodes.contains("today-1"), nodes);
        }
    }

    /// A release has its keys in one enum, or joins them as today's code does.
    private static List<?> releasedKeys(URLClassLoader loader) throws ReflectiveOperationException {
        return loader.findResource("dev/hypha/cluster/ConfigKeys.class") != null
                ? joinedKeys(loader)
                : List.of(Class.forName("dev.hypha.cluster.ConfigKey", true, loader)
                        .getEnumConstants());
    }

    /// The keys of the runtime and of all libraries.
    static List<DeclaredKey> todaysKeys() throws ReflectiveOperationException {
        return joinedKeys(ConfigurationTest.class.getClassLoader()).stream()
                .map(DeclaredKey.class::cast)
                .toList();
    }

    private static List<?> joinedKeys(ClassLoader loader) throws ReflectiveOperationException {
        Method all = loader.loadClass("dev.hypha.cluster.ConfigKeys").getDeclaredMethod("all");
        all.setAccessible(true);
        return (List<?>) all.invoke(null);
    }

    /// The properties of each key: the environment variable, the default, and whether it is a list or a map.
    private static Map<String, String> keys(List<?> declared) throws ReflectiveOperationException {
        Map<String, String> keys = new TreeMap<>();
        for (Object key : declared) {
            keys.put(
                    ask(key, "text"),
                    "%s, by default '%s', list: %s, map: %s"
                            .formatted(
                                    ask(key, "variable"),
                                    ask(key, "defaultText"),
                                    ask(key, "isList"),
                                    ask(key, "isMap")));
        }
        return keys;
    }

    private static String ask(Object key, String question) throws ReflectiveOperationException {
        Method method = key.getClass().getDeclaredMethod(question);
        method.setAccessible(true);
        return String.valueOf(method.invoke(key));
    }
}
