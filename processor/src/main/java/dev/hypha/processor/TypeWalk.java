package dev.hypha.processor;

import dev.hypha.annotations.WireType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import org.jspecify.annotations.Nullable;

/// Checks everything that a function's types contain. Collects the application's types, and reports each type that
/// cannot be sent to other machines, with the path to it.
final class TypeWalk {
    private static final int NESTING_MAX = 10;
    private static final int DIMENSIONS_MAX = 3;

    private final WireRules rules;
    private final CompileErrors problems;
    private final Element function;
    private final Map<String, TypeElement> applicationTypes = new TreeMap<>();
    private final Set<String> visited = new HashSet<>();
    private boolean writable = true;
    private boolean withinShared;
    private boolean hasFiles;
    private boolean hasKept;
    private boolean withinKept;

    /// Whether a pipeline would not find a `Kept` at this place.
    private boolean isHidden;

    /// Whether the walk has left the signature for a listed type, whose type arguments are not known.
    private boolean withinListed;

    /// The package of the class in [dev.hypha.annotations.WireTypes] whose fields are being walked.
    private @Nullable Element listedPackage;

    /// @param function the method or class whose types are walked; generated code will be in its package
    TypeWalk(WireRules rules, CompileErrors problems, Element function) {
        this.rules = rules;
        this.problems = problems;
        this.function = function;
    }

    /// Checks the type of a parameter or result.
    ///
    /// @param where the element at which to report errors
    void start(TypeMirror type, String site, Element where) {
        visited.clear();
        hasFiles = false;
        hasKept = false;
        step(type, TypePath.at(site), where);
    }

    /// Checks the type of a checkpoint.
    void startCheckpoint(TypeMirror type, String site, Element where) {
        hiding(true, () -> start(type, site, where));
    }

    /// Whether the type of the last [#start] can contain a `Kept`, `Buckets` or a `Bucket`.
    boolean hasKept() {
        return hasKept;
    }

    private void hiding(boolean hides, Runnable walk) {
        boolean before = isHidden;
        isHidden |= hides;
        walk.run();
        isHidden = before;
    }

    /// Whether the type of the last [#start] can contain a file.
    boolean hasFiles() {
        return hasFiles;
    }

    /// Checks a type that an annotation lists.
    void startListed(TypeElement type, Element where) {
        visited.clear();
        listed(type, TypePath.at("the listed type " + type.getSimpleName()), where);
    }

    private void listed(TypeElement type, TypePath path, Element where) {
        boolean before = withinListed;
        withinListed = true;
        step(type.asType(), path, where);
        withinListed = before;
    }

    /// The application's types found so far, by their names on the wire.
    Map<String, TypeElement> applicationTypes() {
        return applicationTypes;
    }

    /// Whether generated code can name the types, so that it compiles despite other errors in them.
    boolean writable() {
        return writable;
    }

    private void step(TypeMirror type, TypePath path, Element where) {
        switch (type.getKind()) {
            case ARRAY -> array((ArrayType) type, path, where);
            case DECLARED -> declared((DeclaredType) type, path, where);
            case TYPEVAR -> {
                if (!withinListed) {
                    writable = false;
                    refuse(Refusal.TYPE_VARIABLE, type, path, where);
                }
            }
            case WILDCARD -> wildcard((WildcardType) type, path, where);
            case ERROR -> problems.reportMissingType();
            default -> {
                if (!type.getKind().isPrimitive()) {
                    refuse(Refusal.NO_VALUE, type, path, where);
                }
            }
        }
    }

    private void wildcard(WildcardType type, TypePath path, Element where) {
        if (type.getExtendsBound() != null) {
            step(type.getExtendsBound(), path, where);
        } else if (type.getSuperBound() != null || withinShared) {
            refuse(wildcard(), type, path, where);
        }
    }

    private Refusal wildcard() {
        for (Element each = function; each != null; each = each.getEnclosingElement()) {
            if (KotlinClasses.isKotlin(each)) {
                return Refusal.KOTLIN_WILDCARD;
            }
        }
        return Refusal.WILDCARD;
    }

    private void array(ArrayType type, TypePath path, Element where) {
        TypePath here = path.from(rules.text().simple(type));
        if (dimensions(type) > DIMENSIONS_MAX) {
            refuse(Refusal.DEEP_ARRAY, type, path, where);
        } else if (withinShared) {
            refuse(Refusal.MUTABLE_IN_SHARED, type, path, where);
        } else {
            hiding(true, () -> step(type.getComponentType(), here.within("element"), where));
        }
    }

    private static int dimensions(TypeMirror type) {
        return type instanceof ArrayType array ? 1 + dimensions(array.getComponentType()) : 0;
    }

    private void declared(DeclaredType type, TypePath path, Element where) {
        if (!visited.add(
                (withinShared ? "shared " : "") + (withinKept ? "kept " : "") + (isHidden ? "hidden " : "") + type)) {
            return;
        }
        TypeElement element = (TypeElement) type.asElement();
        String name = element.getQualifiedName().toString();
        if (withinShared && isMutable(element, name)) {
            refuse(Refusal.MUTABLE_IN_SHARED, type, path, where);
            return;
        } else if (withinKept && name.equals(KnownTypes.DATA_FILE)) {
            refuse(Refusal.FILE_IN_KEPT, type, path, where);
            return;
        } else if (KnownTypes.isValue(name)) {
            hasFiles |= name.equals(KnownTypes.DATA_FILE);
            return;
        }
        if (!rules.access().allows(element, function)) {
            writable = false;
            refuse(rules.access().refusal(element, function), type, path, where);
        } else if (rules.codecs().admits(name)) {
            return;
        } else if (nesting(type) > NESTING_MAX) {
            refuse(Refusal.ENDLESS, type, path, where);
        } else if (name.equals(KnownTypes.OBJECT)) {
            subtypes(element, path.from("Object"), where);
        } else if (rules.libraries().listedFor(element).isPresent()) {
            admit(rules.libraries().listedFor(element).orElseThrow(), path, where);
        } else if (!KnownTypes.isContainer(name) && !isAdmissible(element)) {
            refuse(rules.refusals().of(element), type, path, where);
        } else if (isRaw(type, element)) {
            refuse(Refusal.RAW, type, path, where);
        } else if (name.equals(KnownTypes.SHARED)) {
            shared(type.getTypeArguments().getFirst(), path.from(element.getSimpleName()), where);
        } else if (KeptTypes.isKept(name)) {
            kept(type, element, path, where);
        } else if (KnownTypes.isContainer(name)) {
            hiding(!KeptTypes.isSearched(name), () -> container(type, path.from(element.getSimpleName()), where));
        } else if (type.getTypeArguments().stream().anyMatch(each -> each.getKind() == TypeKind.WILDCARD)) {
            refuse(wildcard(), type, path, where);
        } else {
            application(type, element, path, where);
        }
    }

    /// Whether a type could be sent, but not shared. Nothing is known about the values of a codec.
    private boolean isMutable(TypeElement type, String name) {
        return KnownTypes.isAlwaysMutable(name)
                || rules.codecs().admits(name)
                || name.equals(KnownTypes.OBJECT)
                || (rules.libraries().listedFor(type).isPresent()
                        ? !LibraryTypes.isMessage(type)
                        : !KnownTypes.isValue(name)
                                && (type.getKind() == ElementKind.CLASS || isOpen(type))
                                && isAdmissible(type));
    }

    private void shared(TypeMirror value, TypePath path, Element where) {
        if (value instanceof DeclaredType declared
                && declared.asElement().toString().equals(KnownTypes.FILE_CONTENT)) {
            return;
        }
        boolean before = withinShared;
        withinShared = true;
        hiding(true, () -> step(value, path.within("value"), where));
        withinShared = before;
    }

    /// The reference is a record. Its value travels too, when another worker reads it.
    private void kept(DeclaredType type, TypeElement element, TypePath path, Element where) {
        if (isHidden) {
            refuse(Refusal.HIDDEN_KEPT, type, path, where);
            return;
        }
        hasKept = true;
        admit(element, path, where);
        withinKept = true;
        TypePath value = path.from(element.getSimpleName()).within("value");
        hiding(true, () -> step(type.getTypeArguments().getFirst(), value, where));
        withinKept = false;
    }

    /// Whether the members of a type can be checked: it is a record, an enum, a sealed or a listed type.
    private boolean isAdmissible(TypeElement type) {
        return switch (type.getKind()) {
            case RECORD, ENUM -> true;
            case CLASS, INTERFACE ->
                (isAbstract(type) && isSealed(type)) || (!rules.refusals().isInner(type) && isListed(type));
            default -> false;
        };
    }

    private static boolean isAbstract(TypeElement type) {
        return type.getModifiers().contains(Modifier.ABSTRACT);
    }

    private static boolean isSealed(TypeElement type) {
        return type.getModifiers().contains(Modifier.SEALED);
    }

    private static boolean isOpen(TypeElement type) {
        return type.getKind() != ElementKind.ENUM && isAbstract(type) && !isSealed(type);
    }

    private boolean isListed(TypeElement type) {
        if (type.getAnnotation(WireType.class) != null) {
            return true;
        }
        return rules.refusals().byKind(type).isEmpty()
                && (rules.listed().isMarked(type)
                        || (isAbstract(type)
                                ? !rules.listed().subtypesOf(type).isEmpty()
                                : packageOf(type).equals(listedPackage)));
    }

    private static Element packageOf(Element type) {
        return type.getKind() == ElementKind.PACKAGE
                ? type
                : packageOf(Objects.requireNonNull(type.getEnclosingElement()));
    }

    /// Those that generated code cannot name here are only in their own catalogues.
    private void subtypes(TypeElement type, TypePath path, Element where) {
        for (TypeElement each : rules.listed().subtypesOf(type)) {
            if (rules.access().allows(each, function)) {
                hiding(true, () -> listed(each, path.as(each.getSimpleName()), where));
            }
        }
    }

    /// How deeply type arguments are nested.
    private static int nesting(DeclaredType type) {
        return type.getTypeArguments().stream()
                .mapToInt(each -> each instanceof DeclaredType argument ? 1 + nesting(argument) : 1)
                .max()
                .orElse(0);
    }

    private static boolean isRaw(DeclaredType type, TypeElement element) {
        return type.getTypeArguments().isEmpty() && !element.getTypeParameters().isEmpty();
    }

    private void container(DeclaredType type, TypePath path, Element where) {
        List<? extends TypeMirror> arguments = type.getTypeArguments();
        if (arguments.size() == 2) {
            hiding(true, () -> step(arguments.get(0), path.within("key"), where));
            step(arguments.get(1), path.within("value"), where);
        } else {
            arguments.forEach(each -> step(each, path.within("element"), where));
        }
    }

    private void application(DeclaredType type, TypeElement element, TypePath path, Element where) {
        TypePath here = path.from(element.getSimpleName());
        admit(element, path, where);
        if (element.getKind() == ElementKind.ENUM) {
            return;
        }
        if (!isAbstract(element)) {
            @Nullable Element before = listedPackage;
            listedPackage = rules.listed().isInList(element) ? packageOf(element) : before;
            hiding(
                    element.getKind() != ElementKind.RECORD,
                    () -> rules.members().of(type).forEach((name, member) -> step(member, here.field(name), where)));
            listedPackage = before;
        } else if (isOpen(element)) {
            hiding(true, () -> type.getTypeArguments().forEach(each -> step(each, here.within("element"), where)));
            subtypes(element, here, where);
        }
        if (isSealed(element)) {
            for (DeclaredType subtype : rules.sealedTypes().permitted(type)) {
                step(subtype, here.as(subtype.asElement().getSimpleName()), where);
            }
        }
    }

    private void admit(TypeElement element, TypePath path, Element where) {
        String name = rules.text().wireName(element);
        if (name.chars().anyMatch(each -> Character.isWhitespace(each) || "()<>[],:".indexOf(each) >= 0)) {
            problems.report(
                    where,
                    path + " is " + element.getQualifiedName() + ", whose @WireType name '" + name
                            + "' has whitespace or one of ( ) < > [ ] , : in it; give it another name");
        }
        rules.names()
                .claim(name, element)
                .ifPresent(other -> problems.report(
                        where,
                        path + " is " + element.getQualifiedName() + ", whose name on the wire, '" + name
                                + "', is that of " + other + " too; give one of them another @WireType name"));
        applicationTypes.put(name, element);
    }

    private void refuse(Refusal refusal, TypeMirror type, TypePath path, Element where) {
        problems.report(where, refusal.message(path, rules.text().readable(type)));
    }
}
