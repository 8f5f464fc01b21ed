package dev.hypha.spi;

/// The resources that stand for the declared needs of a call. Their names are in generated code, in frames and in
/// stored calls, so they never change.
public final class NeedResources {
    /// The processors of a node. Its scheduler hands them out, so they are never reserved.
    public static final String PROCESSORS = "hypha.processors";
    /// The bytes of a node's heap that calls can reserve.
    public static final String MEMORY = "hypha.memory";

    /// The bytes that the child JVMs of a node's functions may take together.
    public static final String PROCESS_MEMORY = "hypha.process-memory";

    private static final String LIMIT_PREFIX = "hypha.max-per-node/";

    private NeedResources() {}

    /// The resource that limits the calls of a function. Nodes have no total of it: the amount that a call
    /// requires is the number of calls that may hold it, that call included.
    ///
    /// @param function the function's name
    /// @return the name of the resource
    public static String limitOf(String function) {
        return LIMIT_PREFIX + function;
    }

    /// Whether a resource is [the limit of a function][#limitOf].
    ///
    /// @param resource its name
    /// @return true if it is
    public static boolean isLimit(String resource) {
        return resource.startsWith(LIMIT_PREFIX);
    }

    /// Whether a resource stands for a need.
    ///
    /// @param resource its name
    /// @return false for one that users have named, such as `gpu`
    public static boolean isNeed(String resource) {
        return resource.equals(PROCESSORS) || isMemory(resource) || isLimit(resource);
    }

    /// Whether the amounts of a resource are bytes.
    ///
    /// @param resource its name
    /// @return true for [#MEMORY] and [#PROCESS_MEMORY]
    public static boolean isMemory(String resource) {
        return resource.equals(MEMORY) || resource.equals(PROCESS_MEMORY);
    }

    /// Writes an amount of a resource for people.
    ///
    /// @param resource its name
    /// @param amount the amount
    /// @return such as `2 processors`, `500 MB of memory` or `1 of gpu`
    public static String text(String resource, long amount) {
        if (isLimit(resource)) {
            return "a place among at most " + amount + (amount == 1 ? " call of " : " calls of ")
                    + resource.substring(LIMIT_PREFIX.length());
        }
        return switch (resource) {
            case PROCESSORS -> amount + (amount == 1 ? " processor" : " processors");
            case MEMORY -> MemorySizes.text(amount) + " of memory";
            case PROCESS_MEMORY -> MemorySizes.text(amount) + " of " + resource;
            default -> amount + " of " + resource;
        };
    }
}
