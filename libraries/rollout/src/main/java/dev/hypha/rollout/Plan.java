package dev.hypha.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.Texts;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// What to change, for which tenants, in which order. A plan is immutable text, so later changes to what it was
/// built from have no effect. A driver checks it when it is submitted; `docs/rollouts.md` lists the keys.
///
/// @param text YAML or JSON
public record Plan(String text) {
    private static final int LENGTH_MAX = PlanReader.LENGTH_MAX;

    /// Checks the size.
    public Plan {
        if (text.length() > LENGTH_MAX) {
            throw tooLong();
        }
    }

    private static RolloutException tooLong() {
        return RolloutException.Kind.INVALID.because("a plan has at most " + LENGTH_MAX + " characters; split it");
    }

    /// Reads a plan from a file.
    ///
    /// @param file in UTF-8, UTF-16 or UTF-32
    /// @return the plan
    public static Plan read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            // A character takes at most four bytes, and so does the byte order mark.
            byte[] bytes = in.readNBytes(4 * (LENGTH_MAX + 1));
            if (in.read() >= 0) {
                throw tooLong();
            }
            return new Plan(TextFiles.decode(bytes));
        } catch (CharacterCodingException e) {
            throw RolloutException.Kind.INVALID.because(
                    "the plan " + file + " is no text in UTF-8, UTF-16 or UTF-32; save it as UTF-8");
        } catch (IOException e) {
            throw RolloutException.Kind.INVALID.because("the plan " + file + " cannot be read: " + FileTrouble.of(e));
        }
    }

    /// Begins a plan in code.
    ///
    /// @param name 1 to 64 of the characters `a-z A-Z 0-9 . _ -`
    /// @return a builder
    public static Builder named(String name) {
        return new Builder(name);
    }

    /// Collects the parts of a plan, and copies each immediately.
    public static final class Builder {
        private final ObjectNode plan = Texts.JSON.createObjectNode();

        private Builder(String name) {
            plan.put("name", name);
        }

        /// Limits how many tasks run at once.
        ///
        /// @param tasks 1 by default
        /// @return this
        public Builder maxConcurrency(int tasks) {
            plan.put("max-concurrency", tasks);
            return this;
        }

        /// Stops a wave after some failures.
        ///
        /// @param tasks when so many have failed, no more start until one is retried or skipped
        /// @return this
        public Builder maxFailures(int tasks) {
            plan.put("max-failures", tasks);
            return this;
        }

        /// Limits how often each task may be retried.
        ///
        /// @param retries no limit by default
        /// @return this
        public Builder maxRetries(int retries) {
            plan.put("max-retries", retries);
            return this;
        }

        /// Delays a wave.
        ///
        /// @param wave any but the first
        /// @param time counts from the end of the lower waves
        /// @return this
        public Builder waitBefore(int wave, Duration time) {
            gate(wave).put("wait", time.toString());
            return this;
        }

        /// Pauses the plan before a wave, until [Rollout#approve].
        ///
        /// @param wave any that has tenants
        /// @return this
        public Builder approvalBefore(int wave) {
            gate(wave).put("approval", true);
            return this;
        }

        private ObjectNode gate(int wave) {
            for (JsonNode each : plan.path("waves")) {
                if (each.path("wave").asInt() == wave) {
                    return (ObjectNode) each;
                }
            }
            return plan.withArrayProperty("waves").addObject().put("wave", wave);
        }

        /// Shares the limit of concurrency with other plans.
        ///
        /// @param name the tasks of all plans with this queue count together
        /// @return this
        public Builder queue(String name) {
            plan.put("queue", name);
            return this;
        }

        /// Keeps other plans with the same lock waiting while this one runs.
        ///
        /// @param name something that the tenants share
        /// @return this
        public Builder lock(String name) {
            plan.withArrayProperty("locks").add(name);
            return this;
        }

        /// Sets a value for all tenants. It overrides the application's setting.
        ///
        /// @param name such as `version` or `health.path`
        /// @param value a text, number, boolean or list
        /// @return this
        public Builder setting(String name, Object value) {
            plan.withObjectProperty("settings").set(name, Texts.JSON.valueToTree(value));
            return this;
        }

        /// Adds a stage for all tenants.
        ///
        /// @param stage the stage
        /// @return this
        public Builder stage(Stage stage) {
            plan.withArrayProperty("stages").add(Texts.JSON.<JsonNode>valueToTree(stage));
            return this;
        }

        /// Adds a tenant to the first wave.
        ///
        /// @param name its name
        /// @return this
        public Builder tenant(String name) {
            return tenant(name, 1, Map.of());
        }

        /// Adds a tenant.
        ///
        /// @param name its name
        /// @param wave it starts when all tenants of lower waves have completed
        /// @param settings they override those of the plan
        /// @return this
        public Builder tenant(String name, int wave, Map<String, ?> settings) {
            plan.withArrayProperty("tenants")
                    .addObject()
                    .put("name", name)
                    .put("wave", wave)
                    .set("settings", Texts.JSON.valueToTree(new TreeMap<>(settings)));
            return this;
        }

        /// Completes the plan.
        ///
        /// @return the plan
        public Plan build() {
            return new Plan(plan.toString());
        }
    }
}
