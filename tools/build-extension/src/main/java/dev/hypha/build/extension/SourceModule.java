package dev.hypha.build.extension;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/// A module as [Keys] sees it. Other modules are named by their folders.
///
/// @param folder as [SourceTree] names it
/// @param resources the folders of its resources, which may lie in another module
/// @param below the modules that it needs, directly or not, with those whose processor compiles it
/// @param testsBelow those of them whose test jars it may have on its class path
/// @param covered other modules that its tests are written for, by the property `test.covers` of its POM
/// @param onDemand those below it that count only for the test classes that ask for their `target`, by the property
///     `test.on-demand`
record SourceModule(
        String folder,
        List<String> resources,
        Set<String> below,
        Set<String> testsBelow,
        Set<String> covered,
        Set<String> onDemand) {
    static SourceModule of(MavenProject module, MavenSession session) {
        List<MavenProject> upstream = session.getProjectDependencyGraph().getUpstreamProjects(module, true);
        String plugins = module.getBuildPlugins().stream()
                .flatMap(SourceModule::configurations)
                .map(String::valueOf)
                .collect(Collectors.joining());
        Stream<MavenProject> processors = session.getAllProjects().stream()
                .filter(other -> plugins.contains("<artifactId>" + other.getArtifactId() + "<"));
        // Maven does not pass the dependencies of one module's tests on to another.
        Set<String> testJars = Stream.concat(
                        module.getDependencies().stream(),
                        upstream.stream()
                                .flatMap(other -> other.getDependencies().stream())
                                .filter(dependency -> !"test".equals(dependency.getScope())))
                .filter(dependency ->
                        dependency.getType().equals("test-jar") || "tests".equals(dependency.getClassifier()))
                .map(dependency -> dependency.getArtifactId())
                .collect(Collectors.toSet());
        return new SourceModule(
                pathOf(module.getBasedir().toPath(), session),
                module.getResources().stream()
                        .map(resource -> pathOf(Path.of(resource.getDirectory()), session))
                        .toList(),
                folders(Stream.concat(upstream.stream(), processors), session),
                folders(upstream.stream().filter(other -> testJars.contains(other.getArtifactId())), session),
                foldersIn(module, "test.covers"),
                foldersIn(module, "test.on-demand"));
    }

    private static Set<String> foldersIn(MavenProject module, String property) {
        return Stream.of(module.getProperties().getProperty(property, "").split("\\s+"))
                .filter(folder -> !folder.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<Object> configurations(Plugin plugin) {
        return Stream.concat(
                Stream.of(plugin.getConfiguration()),
                plugin.getExecutions().stream().map(execution -> execution.getConfiguration()));
    }

    private static Set<String> folders(Stream<MavenProject> modules, MavenSession session) {
        return modules.map(module -> pathOf(module.getBasedir().toPath(), session))
                .filter(folder -> !folder.equals(SourceTree.TOP)) // the parent, whose POM is in each key
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String pathOf(Path absolute, MavenSession session) {
        Path root = session.getRequest().getMultiModuleProjectDirectory().toPath();
        String folder = root.relativize(absolute.normalize()).toString();
        return folder.isEmpty() ? SourceTree.TOP : folder.replace('\\', '/');
    }
}
