package dev.hypha.distribution;

import dev.hypha.testkit.internal.Trial;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// A scenario that is too long for the build, or needs Docker.
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = Trial.PROPERTY, matches = "true", disabledReason = "only ./hypha trial runs it")
@interface OnlyInTrial {}
