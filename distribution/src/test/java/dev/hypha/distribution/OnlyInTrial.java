package dev.hypha.distribution;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// A scenario that is too long for the build, or needs Docker.
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "hypha.trial", matches = "true")
@interface OnlyInTrial {}
