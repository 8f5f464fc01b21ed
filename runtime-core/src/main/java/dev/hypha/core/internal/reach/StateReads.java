package dev.hypha.core.internal.reach;

import java.io.IOException;
import java.lang.classfile.FieldModel;
import java.util.List;
import java.util.Set;

/// What the own code of a function reads from its JVM. It is for warnings, so if in doubt, it has less.
///
/// @param fields the static fields that the program sets, and that no function or setup does
/// @param properties the system properties with constant names
/// @param variables the environment variables with constant names
public record StateReads(List<String> fields, Set<String> properties, Set<String> variables) {
    /// Reads the code.
    ///
    /// @param function the class of its descriptor
    public static StateReads of(Class<?> function) throws IOException {
        try (Archives archives = new Archives(function.getClassLoader())) {
            ProgramClasses classes = new ProgramClasses(archives, Reach.nameOf(function));
            CallGraph graph = new CallGraph(classes, _ -> List.of());
            graph.addObject(Reach.nameOf(function));
            archives.providersOf(ReachSearch.SETUP).forEach(graph::addObject);
            Lookups lookups = new Lookups();
            graph.follow().forEach(lookups::read);

            StaticFields statics = new StaticFields(classes);
            Set<FieldModel> fields = statics.setOutside(graph.methods());
            if (!fields.isEmpty()) {
                graph.followAllFunctions();
                fields.removeAll(statics.changedBy(graph.methods(), fields));
            }
            return new StateReads(
                    fields.stream().map(StaticFields::nameOf).toList(),
                    lookups.named(Lookups.Kind.PROPERTY),
                    lookups.named(Lookups.Kind.VARIABLE));
        }
    }
}
