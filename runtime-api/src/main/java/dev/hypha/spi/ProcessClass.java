package dev.hypha.spi;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A class with `@OwnProcess`. The processor generates one constant for each. Immutable, and equal by identity.
public abstract class ProcessClass {
    private final String name;
    private final long memoryBytes;
    private final int callsMax;
    private final List<String> javaOptions;

    /// For generated code.
    ///
    /// @param name the binary name of the class
    /// @param memoryBytes the most resident memory of a child
    /// @param callsMax after how many calls a child is replaced
    /// @param javaOptions options of a child's JVM
    protected ProcessClass(String name, long memoryBytes, int callsMax, List<String> javaOptions) {
        this.name = name;
        this.memoryBytes = memoryBytes;
        this.callsMax = callsMax;
        this.javaOptions = List.copyOf(javaOptions);
    }

    /// {@return the catalogue of the class, which has only [ProcessFunction]s}
    public abstract Catalogue catalogue();

    /// Makes the object on which instance methods run.
    ///
    /// @param settings those of the node
    /// @return null if all functions are static, and the class has no such constructor
    /// @throws Throwable whatever the constructor throws
    public @Nullable Object newReceiver(Map<String, String> settings) throws Throwable {
        return null;
    }

    /// {@return the binary name of the class}
    public final String name() {
        return name;
    }

    /// {@return the most resident memory of a child}
    public final long memoryBytes() {
        return memoryBytes;
    }

    /// {@return after how many calls a child is replaced}
    public final int callsMax() {
        return callsMax;
    }

    /// {@return the declared options of a child's JVM}
    public final List<String> javaOptions() {
        return javaOptions;
    }

    /// {@return the most children on one node}
    public int childrenMax() {
        return Integer.MAX_VALUE;
    }

    /// {@return the declared variables of a child, each as `NAME=value`}
    public List<String> environment() {
        return List.of();
    }

    /// {@return whether a child sees only the processors of its calls}
    public boolean limitsThreads() {
        return false;
    }
}
