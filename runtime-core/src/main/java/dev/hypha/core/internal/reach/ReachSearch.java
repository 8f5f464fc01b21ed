package dev.hypha.core.internal.reach;

import dev.hypha.core.internal.reach.Lookups.Kind;
import java.io.File;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.reflect.AccessFlag;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Makes one [Reach]: adds to the call graph what is found by name at run time, until nothing is new.
final class ReachSearch {
    static final String LAMBDA = "$$Lambda";
    static final String SETUP = "dev/hypha/spi/NodeSetup";

    private static final Pattern FILE_NAME =
            Pattern.compile("(?:classpath:)?/?(?!.*(?:\\./|//))(\\w[\\w$./-]{0,200}\\w)");

    private static final Pattern CONFIGURATION = Pattern.compile("META-INF/.*|[^/]*\\.(properties|conf|ya?ml)");

    private static final Pattern DATA_READER = Pattern.compile(
            "java/(nio/file/Files|io/(File|FileInputStream|FileReader|RandomAccessFile)|sql/ResultSet|net/(URL|http/HttpClient))");

    private final Archives archives;
    private final boolean takesAll;
    private final ProgramClasses classes;
    private final CallGraph graph;
    private final UsedLibraries libraries;
    private final Lookups lookups = new Lookups();
    private final Map<String, Long> parts = new TreeMap<>();
    private final Set<String> services = new HashSet<>();

    ReachSearch(Archives archives, String function, Reach.Extent extent, Function<String, List<String>> companions) {
        this.archives = archives;
        takesAll = extent == Reach.Extent.ALL;
        classes = new ProgramClasses(archives, function);
        graph = new CallGraph(classes, companions, takesAll ? Optional.empty() : Optional.of(function));
        libraries = new UsedLibraries(archives, classes);
        graph.addObject(function);
    }

    Reach from(Collection<String> objects) {
        if (takesAll) {
            addProviders(SETUP);
        }
        objects.forEach(this::addObject);
        StaticFields statics = new StaticFields(classes);
        Map<String, Boolean> fields = new TreeMap<>();
        int known;
        do {
            known = graph.methods().size() + graph.mentioned().size();
            graph.follow().stream().filter(this::isWrittenByUser).forEach(lookups::read);
            // Before reflection adds all methods, and so hides which of them only the program calls.
            Set<FieldModel> outside = statics.setOutside(graph.methods());
            Set<FieldModel> inside = statics.changedBy(graph.methods(), outside);
            outside.removeAll(statics.workingState(inside));
            outside.forEach(field -> fields.putIfAbsent(StaticFields.nameOf(field), inside.contains(field)));
            outside.forEach(graph::addValuesOf);
            addFoundByName();
        } while (known < graph.methods().size() + graph.mentioned().size());
        if (takesAll && lookups.isComputed(Kind.CLASS)) {
            libraries.addAll();
        }
        hashOwnCode(new CodeText());
        hashResources();
        libraries.addHashes(parts);
        if (!takesAll) {
            hashNeighbours();
        }
        Set<String> ownTypes = graph.mentioned().stream()
                .filter(name -> classes.own(name).isPresent())
                .collect(Collectors.toSet());
        return new Reach(
                parts,
                ownTypes,
                namesOf(Kind.PROPERTY),
                namesOf(Kind.VARIABLE),
                fields,
                lookups.variation().orStronger(libraries.drawsRandomNumbers() ? Variation.POSSIBLE : Variation.NONE),
                graph.mentioned().stream().anyMatch(DATA_READER.asMatchPredicate()),
                lookups.startsPrograms());
    }

    private boolean isWrittenByUser(MethodModel method) {
        return !classes.isGenerated(ProgramClasses.ownerOf(method));
    }

    private void addObject(String name) {
        int lambda = name.indexOf(LAMBDA);
        if (lambda < 0) {
            graph.addObject(name);
        } else {
            graph.addLambdas(name.substring(0, lambda), name.substring(lambda + LAMBDA.length()));
        }
    }

    private void addFoundByName() {
        List.copyOf(graph.literals()).forEach(this::addProviders);
        lookups.named(Kind.SERVICE).forEach(this::addProviders);
        fileNames().stream()
                .map(name -> name.replace('.', '/'))
                .filter(name -> name.contains("/") && classes.placeOf(name).isPresent())
                .forEach(graph::addObject);
        lookups.named(Kind.CLASS).forEach(name -> graph.addObject(name.replace('.', '/')));
        if (takesAll) {
            libraries
                    .follow(graph.mentioned())
                    .forEach(name -> classes.own(name).ifPresent(this::addWhole));
        }
        if (lookups.isComputed(Kind.CLASS)) {
            classes.allOwn().forEach(this::addWhole);
        } else if (lookups.isComputed(Kind.METHOD)) {
            List.copyOf(graph.mentioned()).forEach(name -> classes.own(name).ifPresent(this::addWhole));
        }
    }

    private void addWhole(ClassModel type) {
        if (!classes.isGenerated(ProgramClasses.nameOf(type))) {
            graph.addObject(ProgramClasses.nameOf(type));
            graph.addMethods(
                    type,
                    method -> !method.flags().has(AccessFlag.SYNTHETIC)
                            && !method.methodName().equalsString("main"));
        }
    }

    private void addProviders(String service) {
        if (services.add(service)) {
            List<String> providers = archives.providersOf(service).stream()
                    .filter(name -> !classes.isOfHypha(name))
                    .toList();
            providers.forEach(graph::addObject);
            if (!providers.isEmpty()) {
                parts.put("providers of " + service.replace('/', '.'), Hashes.of(providers.toString()));
            }
        }
    }

    /// The constants that could name a resource or a class.
    private List<String> fileNames() {
        return graph.strings().stream()
                .map(FILE_NAME::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .toList();
    }

    /// A helper such as `setting("TAX")` gets the name from its callers, so then any constant may be one.
    private Set<String> namesOf(Kind kind) {
        Set<String> names = new TreeSet<>(lookups.named(kind));
        if (lookups.isComputed(kind)) {
            names.addAll(fileNames());
            for (String each : kind == Kind.VARIABLE
                    ? System.getenv().keySet()
                    : System.getProperties().stringPropertyNames()) {
                if (graph.strings().stream().anyMatch(recipe -> canMake(recipe, each))) {
                    names.add(each);
                }
            }
        }
        names.remove("");
        return names;
    }

    /// Whether a concatenation such as `"SHOP_" + key` can give a name. The compiler marks its operands with U+0001.
    private static boolean canMake(String recipe, String name) {
        int first = recipe.indexOf(1);
        if (first < 0) {
            return false;
        }
        String start = recipe.substring(0, first);
        String end = recipe.substring(recipe.lastIndexOf(1) + 1);
        return start.length() + end.length() > 2 && name.startsWith(start) && name.endsWith(end);
    }

    private void hashOwnCode(CodeText text) {
        for (MethodModel method : graph.methods()) {
            if (isWrittenByUser(method)) {
                addPart(text.nameOf(method), text.of(method));
            } else if (method.methodName().equalsString("<init>")
                    && classes.isFunction(ProgramClasses.ownerOf(method))) {
                // The constructor of a descriptor begins with the id, which has the version, and the name.
                List<ConstantDesc> constants = Invocation.codeOf(method).stream()
                        .filter(ConstantInstruction.class::isInstance)
                        .map(each -> ((ConstantInstruction) each).constantValue())
                        .toList();
                addPart("version of " + constants.get(1), constants.getFirst().toString());
            }
        }
        graph.instantiated().stream()
                .filter(name -> !classes.isGenerated(name))
                .flatMap(name -> classes.ownWithSupertypes(name).stream())
                .distinct()
                .forEach(type -> addPart(text.type(ProgramClasses.nameOf(type)), text.shapeOf(type)));
    }

    /// Overloads, lambdas and anonymous classes are one part with their method.
    private void addPart(String name, String content) {
        String shown = name.replaceFirst("\\(.*", "")
                .replace('/', '.')
                .replaceFirst("(.*)\\.<clinit>", "static initialiser of $1")
                .replaceFirst("(.*)\\.<init>", "constructor of $1");
        parts.merge(shown, Hashes.of(name + "\n" + content), Long::sum);
    }

    /// A class of another domain in the function's own archive may be the program's, or a library's in a fat jar.
    private void hashNeighbours() {
        for (String name : graph.mentioned()) {
            if (classes.own(name).isEmpty() && classes.isAtHome(name)) {
                hashResource(name + ProgramClasses.SUFFIX);
            }
        }
    }

    private void hashResources() {
        fileNames().stream()
                .filter(name -> name.contains(".") && !mayBeOutput(name))
                .forEach(this::hashResource);
        Set<String> packages = new HashSet<>(Set.of(""));
        graph.mentioned().stream()
                .filter(name -> classes.own(name).isPresent())
                .forEach(name -> packages.add(name.substring(0, name.lastIndexOf('/') + 1)));
        boolean readsAny = lookups.isComputed(Kind.RESOURCE);
        for (String name : lookups.named(Kind.RESOURCE)) {
            Matcher file = FILE_NAME.matcher(name);
            if (file.matches() && name.contains(".")) {
                packages.forEach(each -> hashResource(each + file.group(1)));
            } else {
                readsAny = true; // such as a folder
            }
        }
        if (readsAny || libraries.readsResources()) {
            Set<Archive> places = new HashSet<>(classes.ownArchives());
            archives.all().stream()
                    .filter(each -> Archives.unchecked(each::hasOnlyResources))
                    .forEach(places::add);
            for (Archive place : places) {
                for (String name : archives.inputsOf(place)) {
                    if (!name.endsWith(ProgramClasses.SUFFIX) && (readsAny || !mayBeOutput(name))) {
                        hashResource(name);
                    }
                }
            }
        }
    }

    /// With `-cp .`, and beside sources, the files that a batch writes look like resources.
    private boolean mayBeOutput(String name) {
        return !CONFIGURATION.matcher(name).matches()
                && (new File(name).exists() || archives.holding(name).equals(archives.holding(Reach.BESIDE_SOURCES)));
    }

    private void hashResource(String name) {
        archives.holding(name)
                .filter(place -> !classes.isOfHypha(name, place))
                .ifPresent(place -> parts.put("resource " + name, Archives.unchecked(() -> place.checksum(name))));
    }
}
