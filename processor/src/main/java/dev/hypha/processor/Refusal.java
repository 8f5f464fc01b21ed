package dev.hypha.processor;

/// The reason why a type cannot be sent to other machines, and what to do instead.
///
/// @param reason the reason, added to the message in parentheses; empty if there is nothing to add
/// @param remedy what the developer can do
record Refusal(String reason, String remedy) {
    static final Refusal NO_VALUE = new Refusal("", "use a record or a JDK value type");
    static final Refusal TYPE_VARIABLE = new Refusal("its type is not known", "use a concrete type instead");
    static final Refusal WILDCARD =
            new Refusal("a wildcard is not a definite type", "write the type argument out, such as List<Shape>");
    static final Refusal KOTLIN_WILDCARD = new Refusal(
            "Kotlin turns the type argument into a wildcard, which is not a definite type",
            "annotate the function with @JvmSuppressWildcards");
    static final Refusal DEEP_ARRAY =
            new Refusal("it is an array of more than 3 dimensions", "use lists, or a record around one array");
    static final Refusal RAW = new Refusal("it is a raw type", "give its type arguments, such as List<String>");
    static final Refusal ENDLESS =
            new Refusal("its type arguments grow without end", "let the type contain itself with the same arguments");

    static final Refusal MUTABLE_IN_SHARED = new Refusal(
            "it is within a Shared, so one call could change it for all calls of its node",
            "use records, List, Set and Map, share bytes as a file with Shared<MemorySegment>, or keep it on the workers"
                    + " as a Kept of a Pipeline");

    static final Refusal HIDDEN_KEPT = new Refusal(
            "its pipeline would not find it there",
            "put it directly into the parameters or the result, or into a record, a List, an Optional or the values of"
                    + " a Map");

    static final Refusal FILE_IN_KEPT =
            new Refusal("a file ends with its call, and a Kept or Buckets last longer", "keep its bytes or its path");

    /// The error message.
    ///
    /// @param path the place where the type was found
    /// @param type the type
    String message(TypePath path, String type) {
        return path + " is " + type + ", which cannot cross machines" + (reason.isEmpty() ? "" : " (" + reason + ")")
                + "; " + remedy;
    }
}
