package dev.hypha.simulation.rewriting;

import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Violation;
import java.lang.classfile.ClassModel;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Loads Hypha's classes, the mix and the scenario through [ClassRewriter]. All others are those of its parent.
public final class RewritingLoader extends ClassLoader {
    private static final Pattern REWRITTEN = Pattern.compile("dev\\.hypha\\.(?!simulation\\.(engine|standins)\\.).*");
    private static final Set<String> SHARED = Set.of(Invariant.class.getName(), Violation.class.getName());

    private final Originals originals = new Originals(getParent());
    private final Redirects redirects = new Redirects(originals);
    private final List<Class<?>> stateful = new ArrayList<>();

    /// Makes a loader that has loaded nothing.
    public RewritingLoader() {
        super(RewritingLoader.class.getClassLoader());
        setDefaultAssertionStatus(true);
        Points.check(originals);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!REWRITTEN.matcher(name).matches() || SHARED.contains(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> known = findLoadedClass(name);
        if (known != null) {
            return known;
        }
        ClassModel model = originals.find(name.replace('.', '/')).orElseThrow(() -> new ClassNotFoundException(name));
        ClassRewriter rewriter = new ClassRewriter(model, originals, redirects);
        byte[] bytes = rewriter.rewrite();
        Class<?> loaded = defineClass(name, bytes, 0, bytes.length);
        if (rewriter.hasStaticState()) {
            stateful.add(loaded);
        }
        return loaded;
    }

    /// Initializes the classes with static state again, so that a seed does not depend on those before it.
    public void resetStaticState() throws ReflectiveOperationException {
        for (Class<?> each : List.copyOf(stateful)) {
            Method reset = each.getDeclaredMethod(ClassRewriter.RESET);
            reset.setAccessible(true);
            reset.invoke(null);
        }
    }
}
