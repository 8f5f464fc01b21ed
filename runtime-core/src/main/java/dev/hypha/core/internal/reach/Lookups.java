package dev.hypha.core.internal.reach;

import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// What methods get from outside their code by calling the JDK. Not thread safe.
final class Lookups {
    private static final Pattern RANDOM = Pattern.compile(".*Random.*\\..*|java/.*\\.(random|shuffle)");
    private static final Pattern CLOCK_OR_ID =
            Pattern.compile("java/.*\\.(randomUUID|now|nanoTime|currentTimeMillis)|java/time/(Clock|InstantSource)\\..*"
                    + "|java/util/(Date\\.<init>|Calendar\\.getInstance)");

    enum Kind {
        PROPERTY,
        VARIABLE,
        RESOURCE,
        CLASS,
        METHOD,
        SERVICE
    }

    private final Map<Kind, Set<String>> names = new EnumMap<>(Kind.class);
    private final Set<Kind> computed = EnumSet.noneOf(Kind.class);
    private Variation variation = Variation.NONE;
    private boolean startsPrograms;

    /// The names that are constants.
    Set<String> named(Kind kind) {
        return names.computeIfAbsent(kind, _ -> new TreeSet<>());
    }

    /// Whether there may be other names too.
    boolean isComputed(Kind kind) {
        return computed.contains(kind);
    }

    Variation variation() {
        return variation;
    }

    boolean startsPrograms() {
        return startsPrograms;
    }

    void read(MethodModel method) {
        for (Invocation call : Invocation.in(method)) {
            String target = call.owner() + "." + call.name();
            if (RANDOM.matcher(target).matches() && !call.owner().contains("RandomAccess")) {
                variation = Variation.LIKELY;
            } else if (CLOCK_OR_ID.matcher(target).matches()) {
                variation = variation.orStronger(Variation.POSSIBLE);
            }
            switch (target) {
                case "java/lang/System.getProperty",
                        "java/lang/System.getProperties",
                        "java/lang/Integer.getInteger",
                        "java/lang/Long.getLong",
                        "java/lang/Boolean.getBoolean" -> add(Kind.PROPERTY, call.constant(0));
                case "java/lang/System.getenv" -> add(Kind.VARIABLE, call.constant(0));
                case "java/lang/Class.forName" -> add(Kind.CLASS, call.constant(0));
                case "java/lang/ClassLoader.loadClass", "java/net/URLClassLoader.loadClass" ->
                    add(Kind.CLASS, call.constant(1));
                case "java/lang/reflect/Method.invoke", "java/lang/invoke/MethodHandles.lookup" ->
                    computed.add(Kind.METHOD);
                case "java/util/ResourceBundle.getBundle" -> computed.add(Kind.RESOURCE);
                case "dev/hypha/TaskContext.run", "dev/hypha/TaskContext.start" -> startsPrograms = true;
                default -> readOther(call);
            }
        }
    }

    private void readOther(Invocation call) {
        if (call.owner().startsWith("java/") && call.name().matches("get(System)?Resource.*|resources")) {
            add(Kind.RESOURCE, call.constant(1));
        } else if (call.owner().equals("java/sql/DriverManager")) {
            named(Kind.SERVICE).add("java/sql/Driver");
        } else if (call.owner().equals("javax/imageio/ImageIO")) {
            named(Kind.SERVICE).addAll(List.of("javax/imageio/spi/ImageReaderSpi", "javax/imageio/spi/ImageWriterSpi"));
        } else if (call.owner().startsWith("javax/") && call.owner().endsWith("Factory")) {
            named(Kind.SERVICE).add(call.owner());
        } else if (call.operand(0).orElse(null) instanceof InvokeInstruction all
                && all.owner().name().equalsString("java/lang/System")
                && all.typeSymbol().parameterCount() == 0
                && call.name().matches("get|getOrDefault|getProperty|containsKey")) {
            add(all.name().equalsString("getenv") ? Kind.VARIABLE : Kind.PROPERTY, call.constant(1));
        }
    }

    private void add(Kind kind, Optional<String> name) {
        name.ifPresentOrElse(named(kind)::add, () -> computed.add(kind));
    }
}
