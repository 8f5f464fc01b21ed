package dev.hypha.build.extension;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The hashes of all on which a check depends. They are made of sources, because each jar names its commit, and have no
/// absolute path, so that another clone has the same ones. Thread safe.
final class Keys {
    private static final List<String> OF_ALL_MODULES = List.of(
            "pom.xml", ".mvn", ".ci", "mvnw", "hypha", "tools/commit", "tools/build-compiler", "tools/build-extension");
    private static final String PROCESSOR =
            "/src/main/resources/META-INF/services/javax.annotation.processing.Processor";

    private final SourceTree tree;
    private final Collection<SourceModule> modules;
    private final String settings;
    private final Map<String, String> mainFiles = new ConcurrentHashMap<>();

    /// Makes the keys for the files of one moment.
    ///
    /// @param settings describes the JDK, the tools and the options of the build
    Keys(SourceTree tree, Collection<SourceModule> modules, String settings) {
        this.tree = tree;
        this.modules = modules;
        this.settings = settings;
    }

    /// The same keys, except that those differ whose files were written since.
    Keys withEdits() throws IOException {
        return new Keys(tree.withEdits(), modules, settings);
    }

    /// That of the tests of a module, without the paths that single classes use.
    ///
    /// @param execution the id of Surefire's execution
    String ofTests(SourceModule module, String execution) {
        Hash hash = begin("tests " + execution, module);
        for (String below : module.below()) {
            hash.add(module.onDemand().contains(below) ? tree.hashOf(below + "/pom.xml") : mainFiles(below));
        }
        module.testsBelow().forEach(below -> hash.add(testFiles(below)));
        return hash.hex();
    }

    /// That of all from which the classes of a module are compiled, with those of its tests.
    String ofClasses(SourceModule module) {
        Hash hash = new Hash().add(ofTests(module, ""));
        module.onDemand().forEach(below -> hash.add(mainFiles(below)));
        return hash.hex();
    }

    /// That of the lint of a module.
    ///
    /// @param signatures gives the [Signatures] in a folder of classes
    String ofLint(SourceModule module, UnaryOperator<String> signatures) {
        Hash hash = begin("lint", module);
        for (String below : module.below()) {
            hash.add(tree.hashOf(below + "/pom.xml"));
            // The code of a processor decides what is generated.
            hash.add(tree.has(below + PROCESSOR) ? mainFiles(below) : signatures.apply(below + "/target/classes"));
        }
        module.testsBelow().forEach(below -> hash.add(signatures.apply(below + "/target/test-classes")));
        return hash.hex();
    }

    /// One that changes only with the module itself, and with those that it covers.
    String ofOwnCode(SourceModule module) {
        Hash hash = new Hash().add(mainFiles(module.folder())).add(testFiles(module.folder()));
        module.covered().forEach(covered -> hash.add(mainFiles(covered)));
        return hash.hex();
    }

    /// That of the paths which a class has used. One in the `target` of a module stands for the sources of its build.
    String ofPaths(Collection<String> paths) {
        Hash hash = new Hash();
        for (String path : new TreeSet<>(paths)) {
            hash.add(path).add(tree.hashOf(path));
            modules.stream()
                    .filter(module -> SourceTree.isWithin(path, module.folder() + "/target"))
                    .flatMap(module -> Stream.concat(Stream.of(module.folder()), module.below().stream()))
                    .forEach(source -> hash.add(mainFiles(source)));
        }
        return hash.hex();
    }

    private Hash begin(String check, SourceModule module) {
        Hash hash = new Hash().add(check).add(module.folder()).add(settings);
        OF_ALL_MODULES.forEach(path -> hash.add(tree.hashOf(path)));
        return hash.add(mainFiles(module.folder())).add(testFiles(module.folder()));
    }

    /// The files and resources of a module, without its tests and the modules within it.
    private String mainFiles(String folder) {
        return mainFiles.computeIfAbsent(folder, unused -> {
            if (folder.equals(SourceTree.TOP)) {
                return ""; // the parent has no code
            }
            List<String> others = Stream.concat(
                            Stream.of(folder + "/src/test"),
                            modules.stream().map(SourceModule::folder).filter(other -> other.startsWith(folder + "/")))
                    .toList();
            Hash hash = new Hash()
                    .add(tree.hashOf(folder, file -> others.stream().noneMatch(it -> SourceTree.isWithin(file, it))));
            modules.stream()
                    .filter(module -> module.folder().equals(folder))
                    .flatMap(module -> module.resources().stream())
                    .forEach(resources -> hash.add(tree.hashOf(resources)));
            return hash.hex();
        });
    }

    private String testFiles(String folder) {
        return tree.hashOf(folder + "/src/test");
    }
}
