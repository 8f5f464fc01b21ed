package dev.hypha.security.policy;

/// A reason to believe that a part of a rule does not mean what its author intended.
///
/// @param what the rest of a sentence about the part, with the remedy
record Flaw(Kind kind, String what) {
    static final String WARNING = "HYP-AUTH-008";

    enum Kind {
        /// It may be meant, because names of functions, identities and labels can be chosen freely.
        DOUBTFUL,
        /// It matches nothing.
        USELESS,
        /// It looks like an exception from the other patterns of its list, and is none.
        EXCEPTION
    }

    static final Flaw NEGATED = new Flaw(
            Kind.EXCEPTION,
            "which excludes nothing, as ! has no meaning in a pattern; list what is meant, or make the exception a"
                    + " rule that denies");

    static Flaw useless(String why) {
        return new Flaw(Kind.USELESS, "which matches nothing: " + why);
    }

    static Flaw doubtful(String why) {
        return new Flaw(Kind.DOUBTFUL, "which may not match what is meant: " + why);
    }

    /// Whether the policy allows more than it seems to. It is refused then; any other flaw is a warning.
    boolean opensAccess(Rule.Effect effect) {
        return switch (kind) {
            case DOUBTFUL -> false;
            case USELESS -> effect == Rule.Effect.DENY;
            case EXCEPTION -> true;
        };
    }
}
