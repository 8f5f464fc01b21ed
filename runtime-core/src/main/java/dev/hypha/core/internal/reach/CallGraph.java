package dev.hypha.core.internal.reach;

import static dev.hypha.core.internal.reach.ProgramClasses.ownerOf;
import static dev.hypha.core.internal.reach.ProgramClasses.selectorOf;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The own methods that can run, by rapid type analysis: a virtual call reaches its method in each class that has
/// instances. The order of all results depends only on the code. Not thread safe.
final class CallGraph {
    private static final Pattern TYPE = Pattern.compile("L([\\p{javaJavaIdentifierPart}/]+)[;<]");
    private static final Set<String> PLAIN_PARENTS =
            Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/io/Serializable");

    /// What the JDK, a codec or a mapper calls on any object.
    private static final Pattern CALLED_BY_CONVENTION = Pattern.compile(
            "toString|equals|hashCode|clone|(read|write)(Object|Resolve|Replace)|valueOf|fromString|provider|(get|is|set)\\p{Lu}.*");

    private final ProgramClasses classes;
    private final Function<String, List<String>> companions;
    private final Optional<String> onlyFunction;
    private final Set<MethodModel> methods = new LinkedHashSet<>();
    private final Queue<MethodModel> unread = new ArrayDeque<>();
    private final Set<String> mentioned = new LinkedHashSet<>();
    private final Set<String> instantiated = new LinkedHashSet<>();
    private final Set<String> madeElsewhere = new HashSet<>();
    private final Set<String> received = new HashSet<>();
    private final Set<String> called = new HashSet<>();
    private final Set<String> literals = new LinkedHashSet<>();
    private final Set<String> strings = new LinkedHashSet<>();

    /// The methods of classes with instances that nothing has called yet, by selector.
    private final Map<String, List<MethodModel>> uncalled = new HashMap<>();

    /// Follows all functions that are called.
    ///
    /// @param companions gives the subtypes and codecs that can come with a value of a type
    CallGraph(ProgramClasses classes, Function<String, List<String>> companions) {
        this(classes, companions, Optional.empty());
    }

    /// @param onlyFunction the class of a descriptor; of other functions only the types count
    CallGraph(ProgramClasses classes, Function<String, List<String>> companions, Optional<String> onlyFunction) {
        this.classes = classes;
        this.companions = companions;
        this.onlyFunction = onlyFunction;
    }

    Set<MethodModel> methods() {
        return methods;
    }

    /// The classes that the methods use, own or not.
    Set<String> mentioned() {
        return mentioned;
    }

    Set<String> instantiated() {
        return instantiated;
    }

    /// The classes that are named with `.class`.
    Set<String> literals() {
        return literals;
    }

    Set<String> strings() {
        return strings;
    }

    /// Follows all that was added.
    ///
    /// @return the methods that are new
    List<MethodModel> follow() {
        List<MethodModel> found = new ArrayList<>();
        while (!unread.isEmpty()) {
            found.add(unread.remove());
            read(found.getLast());
        }
        return found;
    }

    /// Follows all that can run on a worker: each function, and each static initialiser.
    void followAllFunctions() {
        List<String> all = classes.allOwn().stream().map(ProgramClasses::nameOf).toList();
        all.forEach(this::initialize);
        all.stream().filter(classes::isFunction).forEach(this::addObject);
        var _ = follow();
    }

    /// Adds a class whose instances no reached `new` makes, but a codec, reflection or `main`.
    void addObject(String name) {
        if (!madeElsewhere.add(name)) {
            return;
        }
        instantiate(name);
        for (ClassModel type : classes.ownWithSupertypes(name)) {
            addMethods(type, method -> method.methodName().equalsString("<init>"));
            type.fields().stream()
                    .filter(field -> !field.flags().has(AccessFlag.STATIC))
                    .forEach(this::addValuesOf);
        }
    }

    /// Adds the lambdas and method references of one interface in a class, which cannot be told apart at run time.
    void addLambdas(String host, String implemented) {
        initialize(host);
        instantiate(implemented);
        for (MethodModel method : classes.own(host).map(ClassModel::methods).orElse(List.of())) {
            for (CodeElement each : Invocation.codeOf(method)) {
                if (each instanceof InvokeDynamicInstruction lambda
                        && Invocation.nameOf(lambda.typeSymbol().returnType()).equals(implemented)) {
                    lambda.bootstrapArgs().forEach(argument -> constant(argument, false));
                }
            }
        }
    }

    /// Adds all that a field can hold.
    void addValuesOf(FieldModel field) {
        addValues(CodeText.signatureOf(field, field.fieldType().stringValue()));
    }

    private void addValues(String signature) {
        for (String name : typesIn(signature.replace("*", "Ljava/lang/Object;"))) {
            if (received.add(name)) {
                addObject(name);
                companions.apply(name).forEach(this::addObject);
                if (classes.own(name)
                        .filter(type -> !type.flags().has(AccessFlag.FINAL))
                        .isPresent()) {
                    classes.allOwn().stream()
                            .map(ProgramClasses::nameOf)
                            .filter(each -> classes.withSupertypes(each).contains(name))
                            .forEach(this::addObject);
                }
            }
        }
    }

    private static List<String> typesIn(String signature) {
        return TYPE.matcher(signature).results().map(found -> found.group(1)).toList();
    }

    void addMethods(ClassModel type, Predicate<MethodModel> which) {
        type.methods().stream()
                .filter(which)
                .sorted(Comparator.comparing(ProgramClasses::selectorOf))
                .forEach(this::add);
    }

    private void add(MethodModel method) {
        if (methods.add(method)) {
            unread.add(method);
            // The initialiser of a class of calls names all its functions.
            if (!classes.isGenerated(ownerOf(method))) {
                initialize(ownerOf(method));
            }
        }
    }

    void initialize(String name) {
        for (String each : classes.withSupertypes(name)) {
            if (mentioned.add(each)) {
                classes.own(each)
                        .ifPresent(type ->
                                addMethods(type, method -> method.methodName().equalsString("<clinit>")));
            }
        }
    }

    private void instantiate(String name) {
        initialize(name);
        if (classes.own(name).isEmpty() || !instantiated.add(name)) {
            return;
        }
        boolean isCalledBack =
                (!classes.isFunction(name) || onlyFunction.map(name::equals).orElse(true))
                        && classes.withSupertypes(name).stream()
                                .anyMatch(each -> classes.own(each).isEmpty() && !PLAIN_PARENTS.contains(each));
        for (ClassModel type : classes.ownWithSupertypes(name)) {
            if (classes.isFunction(name)) {
                addValues(CodeText.signatureOf(type, "")); // its arguments and its result
            }
            typesIn(CodeText.signatureOf(type, "") + CodeText.annotationsOf(type))
                    .forEach(this::addObject);
            type.fields()
                    .forEach(field -> typesIn(CodeText.annotationsOf(field)).forEach(this::addObject));
            addMethods(
                    type,
                    method -> (isVirtual(method) && called.contains(selectorOf(method)))
                            || (!isOtherFunction(method)
                                    && (isCalledByReflection(method, type) || (isVirtual(method) && isCalledBack))));
            type.methods().stream()
                    .filter(CallGraph::isVirtual)
                    .forEach(method -> uncalled.computeIfAbsent(selectorOf(method), _ -> new ArrayList<>())
                            .add(method));
        }
    }

    /// The descriptor of the one function calls its own method, and so adds it.
    private boolean isOtherFunction(MethodModel method) {
        return onlyFunction.isPresent()
                && method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                        .flatMap(found -> found.annotations().stream())
                        .anyMatch(each -> each.className().equalsString("Ldev/hypha/annotations/DistributedFunction;"));
    }

    private static boolean isVirtual(MethodModel method) {
        return !method.flags().has(AccessFlag.STATIC)
                && !method.flags().has(AccessFlag.PRIVATE)
                && !method.methodName().equalsString("<init>")
                && !method.methodName().equalsString("main");
    }

    private static boolean isCalledByReflection(MethodModel method, ClassModel type) {
        String name = method.methodName().stringValue();
        boolean isStatic = method.flags().has(AccessFlag.STATIC);
        return (CALLED_BY_CONVENTION.matcher(name).matches() && !(isStatic && name.startsWith("set")))
                || !CodeText.annotationsOf(method).isEmpty()
                || (!isStatic
                        && type.fields().stream()
                                .anyMatch(field -> field.fieldName().equalsString(name)));
    }

    private void read(MethodModel method) {
        boolean isGenerated = classes.isGenerated(ownerOf(method));
        List<ConstantDesc> onlyNamed = onlyNamedIn(method);
        typesIn(CodeText.annotationsOf(method)).forEach(this::addObject);
        for (CodeElement each : Invocation.codeOf(method)) {
            switch (each) {
                case InvokeInstruction it ->
                    call(
                            it.owner().asInternalName(),
                            it.name().stringValue() + it.type().stringValue(),
                            it.opcode() == Opcode.INVOKEVIRTUAL || it.opcode() == Opcode.INVOKEINTERFACE);
                case InvokeDynamicInstruction it -> {
                    instantiate(Invocation.nameOf(it.typeSymbol().returnType())); // a lambda has default methods
                    it.bootstrapArgs().forEach(argument -> constant(argument, isGenerated));
                }
                case ConstantInstruction it -> {
                    if (!onlyNamed.remove(it.constantValue())) {
                        constant(it.constantValue(), isGenerated);
                    }
                }
                case FieldInstruction it -> initialize(it.owner().asInternalName());
                default -> {}
            }
        }
    }

    /// The class literals that make no object, as in `getLogger(Job.class)`. That is often the class of the program.
    private static List<ConstantDesc> onlyNamedIn(MethodModel method) {
        List<ConstantDesc> named = new ArrayList<>();
        for (Invocation call : Invocation.in(method)) {
            if (call.operand(0).orElse(null) instanceof ConstantInstruction literal
                    && literal.constantValue() instanceof ClassDesc type
                    && call.name()
                            .matches("get(Log|Logger|SimpleName|ClassLoader|Resource.*)|desiredAssertionStatus")) {
                named.add(type);
            }
        }
        return named;
    }

    private void constant(ConstantDesc value, boolean isGenerated) {
        switch (value) {
            case DirectMethodHandleDesc it ->
                call(
                        Invocation.nameOf(it.owner()),
                        it.methodName() + it.lookupDescriptor(),
                        it.kind().name().endsWith("VIRTUAL"));
            case ClassDesc it ->
                typesIn(it.descriptorString()).forEach(name -> {
                    literals.add(name);
                    if (classes.own(name).isPresent()) {
                        addValues(it.descriptorString());
                    }
                    initialize(name);
                });
            case String it when !isGenerated -> strings.add(it);
            default -> {}
        }
    }

    private void call(String owner, String selector, boolean isVirtual) {
        if (selector.startsWith("<init>")) {
            instantiate(owner);
        } else if (!classes.isGenerated(owner)) {
            initialize(owner);
        }
        for (ClassModel type : classes.ownWithSupertypes(owner)) {
            addMethods(
                    type,
                    method -> selector.startsWith(method.methodName().stringValue())
                            && selectorOf(method).equals(selector));
        }
        if (isVirtual && !classes.isGenerated(owner) && !classes.isOfHypha(owner) && called.add(selector)) {
            uncalled.getOrDefault(selector, List.of()).forEach(this::add);
        }
    }
}
