package dev.hypha.core.internal.reach;

import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out which methods read and change the program's static fields.
record StaticFields(ProgramClasses classes) {
    /// Not queues or adders, which pass work on and count rather than configure.
    private static final Pattern CONTAINER =
            Pattern.compile("Ljava/util/(.*(Map|List|Set|Collection|Properties)|concurrent/atomic/Atomic.*);");

    private static final Pattern CHANGE = Pattern.compile(
            "(add|put|set|clear|fill|sort|remove|retain|replace|compute|merge|load|getAnd|compareAnd).*|.*AndGet");

    private static final Pattern COUNTER = Pattern.compile("Ljava/util/concurrent/atomic/Atomic(Integer|Long);");
    private static final Pattern SETTER = Pattern.compile("set(\\p{Lu}.*)?");

    /// The fields that the methods read, and that other methods change after their class is initialised.
    Set<FieldModel> setOutside(Set<MethodModel> methods) {
        Set<FieldModel> read = new LinkedHashSet<>();
        methods.forEach(method ->
                accessed(method, Opcode.GETSTATIC).filter(this::canChange).forEach(read::add));
        if (!read.isEmpty()) {
            Set<FieldModel> changed = changedBy(
                    new FieldUsers(classes)
                            .of(withHeld(read)).stream()
                                    .flatMap(type -> type.methods().stream())
                                    .filter(method -> !methods.contains(method))
                                    .toList(),
                    read);
            read.removeIf(field -> !changed.contains(field) && !isOption(field));
        }
        return read;
    }

    /// Of fields that a function changes, those that are no input: counters, and what only functions change.
    Set<FieldModel> workingState(Set<FieldModel> changed) {
        Set<FieldModel> inputs = new HashSet<>(changed);
        inputs.removeIf(
                field -> COUNTER.matcher(field.fieldType().stringValue()).matches());
        if (!inputs.isEmpty()) {
            CallGraph functions = new CallGraph(classes, _ -> List.of());
            functions.followAllFunctions();
            inputs.retainAll(setOutside(functions.methods()));
        }
        return changed.stream().filter(field -> !inputs.contains(field)).collect(Collectors.toSet());
    }

    /// A parser of command lines sets it by reflection.
    private static boolean isOption(FieldModel field) {
        return CodeText.annotationsOf(field).matches("(?s).*[/$](Option|Parameters?|Argument);.*");
    }

    private boolean canChange(FieldModel field) {
        return !field.flags().has(AccessFlag.FINAL)
                || field.fieldTypeSymbol().isArray()
                || CONTAINER.matcher(field.fieldType().stringValue()).matches()
                || classes.own(Invocation.nameOf(field.fieldTypeSymbol())).isPresent();
    }

    /// Those of some static fields that the methods assign or fill, or whose objects they may change.
    Set<FieldModel> changedBy(Collection<MethodModel> methods, Set<FieldModel> fields) {
        Set<FieldModel> written = fields.isEmpty()
                ? Set.of()
                : methods.stream().flatMap(this::writtenBy).collect(Collectors.toSet());
        return fields.stream()
                .filter(field -> holdsAny(field, written, new HashSet<>()))
                .collect(Collectors.toSet());
    }

    /// Some static fields, and those of the objects that they may hold.
    Set<FieldModel> withHeld(Set<FieldModel> fields) {
        Set<FieldModel> all = new HashSet<>();
        for (FieldModel field : fields) {
            var _ = holdsAny(field, Set.of(), all);
        }
        return all;
    }

    /// Objects are told apart only by their classes.
    private boolean holdsAny(FieldModel field, Set<FieldModel> written, Set<FieldModel> seen) {
        return written.contains(field)
                || (seen.add(field)
                        && classes.ownWithSupertypes(Invocation.nameOf(field.fieldTypeSymbol())).stream()
                                .flatMap(type -> type.fields().stream())
                                .anyMatch(each -> !isStatic(each) && holdsAny(each, written, seen)));
    }

    /// The fields that a method assigns or fills, except those that it initialises.
    private Stream<FieldModel> writtenBy(MethodModel method) {
        if (method.methodName().equalsString("<clinit>")) {
            return Stream.empty();
        }
        Stream<FieldModel> filled = Invocation.in(method).stream()
                .filter(StaticFields::isChange)
                .flatMap(call -> call.operand(0).stream())
                .flatMap(this::fieldsBehind);
        return Stream.of(accessed(method, Opcode.PUTSTATIC), accessed(method, Opcode.PUTFIELD), filled)
                .flatMap(each -> each)
                .filter(field -> isStatic(field) || !method.methodName().equalsString("<init>"));
    }

    /// The field that an instruction reads, itself or through a getter.
    private Stream<FieldModel> fieldsBehind(Instruction maker) {
        return switch (maker) {
            case FieldInstruction access -> classes.fieldOf(access).stream();
            case InvokeInstruction call ->
                classes.own(call.owner().asInternalName()).stream()
                        .flatMap(type -> type.methods().stream())
                        .filter(method ->
                                method.methodName().equalsString(call.name().stringValue()))
                        .flatMap(method -> FieldUsers.returnedBy(method).flatMap(classes::fieldOf).stream());
            default -> Stream.empty();
        };
    }

    private static boolean isStatic(FieldModel field) {
        return field.flags().has(AccessFlag.STATIC);
    }

    private static boolean isChange(Invocation call) {
        return (call.owner().startsWith("java/util/") ? CHANGE : SETTER)
                .matcher(call.name())
                .matches();
    }

    private Stream<FieldModel> accessed(MethodModel method, Opcode how) {
        return Invocation.codeOf(method).stream()
                .flatMap(each -> each instanceof FieldInstruction access && access.opcode() == how
                        ? classes.fieldOf(access).stream()
                        : Stream.empty());
    }

    /// Such as `shop.Job$Options.dryRun`.
    static String nameOf(FieldModel field) {
        return ProgramClasses.nameOf(field.parent().orElseThrow()).replace('/', '.') + "."
                + field.fieldName().stringValue();
    }
}
