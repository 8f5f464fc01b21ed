package dev.hypha.cli.internal.run.worker;

import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;

/// The policy of a run. Only its own processes have certificates of its authority, and all belong to one user.
public final class RunPolicy {
    private static final Policy POLICY = Policy.builder()
            .allow(
                    "members-of-the-run",
                    rule -> rule.principals("*").functions("*").permissions(Permission.values()))
            .allow("files-of-its-jobs", rule -> rule.principals("*").paths("*"))
            .build();

    private RunPolicy() {}

    public static Policy get() {
        return POLICY;
    }
}
