package dev.hypha.build.junit;

import dev.hypha.testkit.internal.Provokes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// Fails a test if one of Hypha's own threads has thrown an exception that is not declared with [Provokes].
///
/// A thread does not tell for which test it works. So the next test or class that ends fails, and the declarations of
/// all classes that run at that time count.
public final class BugWatch implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final int SHOWN_MAX = 3;

    private final Map<Class<?>, List<String>> declared = new HashMap<>();

    /// Called by JUnit.
    public BugWatch() {}

    @Override
    public synchronized void beforeEach(ExtensionContext test) {
        List<String> ofClass = declared.computeIfAbsent(test.getRequiredTestClass(), _ -> new ArrayList<>());
        AnnotationSupport.findAnnotation(test.getTestMethod(), Provokes.class)
                .ifPresent(provokes -> ofClass.addAll(List.of(provokes.value())));
    }

    @Override
    public synchronized void afterEach(ExtensionContext test) throws IOException {
        check();
    }

    @Override
    public synchronized void afterAll(ExtensionContext suite) throws IOException {
        try {
            check();
        } finally {
            declared.remove(suite.getRequiredTestClass());
        }
    }

    private void check() throws IOException {
        List<Bug> bugs = BugFile.OF_THIS_JVM.readNew().stream()
                .filter(Bug::isOnThreadOfHypha)
                .filter(bug -> declared.values().stream().flatMap(List::stream).noneMatch(bug::mentions))
                .distinct()
                .toList();
        if (!bugs.isEmpty()) {
            JournalWriter.bugReported();
            throw new AssertionError("a thread of Hypha has thrown: "
                    + bugs.stream().limit(SHOWN_MAX).map(Bug::text).collect(Collectors.joining("\n"))
                    + "Mend that, or declare it with @Provokes if a test causes it on purpose. Running: "
                    + declared.keySet().stream().map(Class::getSimpleName).toList());
        }
    }
}
