package dev.hypha.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The rules of a client in a policy without a version. The result says which requests about durable calls it may make.
///
/// @param rules the fields of each, beside its name and its principal
public record PolicyInput(List<String> rules) implements SeedInput {
    private static final List<String> PERMISSIONS = List.of("call", "read-state", "cancel", "administer");

    static PolicyInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> rules = new ArrayList<>();
        List<String> allowed = Stream.concat(
                        Stream.of("call"), Draws.someOf(random, PERMISSIONS.subList(1, 4)).stream())
                .toList();
        rules.add(rule("allow", allowed, Draws.oneOf(random, "*", "*", "seeds.*", "other.*")));
        for (int denials = random.nextInt(1, 3); denials > 0; denials--) {
            String denied = PERMISSIONS.get(random.nextInt(PERMISSIONS.size()));
            boolean hasFunctions = denied.equals("call") || denied.equals("cancel");
            rules.add(
                    rule("deny", List.of(denied), hasFunctions ? Draws.oneOf(random, "*", "seeds.*", "other.*") : ""));
        }
        return new PolicyInput(rules);
    }

    private static String rule(String effect, List<String> permissions, String functions) {
        return "effect: " + effect + ", permissions: " + permissions
                + (functions.isEmpty() ? "" : ", functions: ['" + functions + "']");
    }

    @Override
    public Set<Trait> traits() {
        return rules.stream().anyMatch(each -> each.startsWith("effect: deny") && !each.contains("[call]"))
                ? Set.of(Trait.DENIED_READING)
                : Set.of();
    }

    @Override
    public int firstRelease() {
        return 5;
    }
}
