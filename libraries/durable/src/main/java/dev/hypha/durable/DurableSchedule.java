package dev.hypha.durable;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// In Spring Boot, runs a bean's `@DistributedFunction` without parameters on a schedule: once for all replicas, and
/// also if its time came while none ran. All texts may contain `${properties}`.
///
/// The schedule is stored, and stays when the annotation is removed. The `cron` expression `-` removes it.
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface DurableSchedule {
    /// The name of the schedule, which stays the same when the method is renamed.
    ///
    /// @return 1 to 64 of the characters `a-z A-Z 0-9 . _ -`
    String name();

    /// When to run.
    ///
    /// @return five fields, six as for `@Scheduled`, or a name such as `@daily`
    String cron() default "";

    /// How often to run, instead of [#cron].
    ///
    /// @return such as `10m`
    String every() default "";

    /// The zone of [#cron]. That of the machine is no default, because replicas must agree.
    ///
    /// @return such as `Europe/Berlin`
    String zone() default "UTC";

    /// How long an idempotent function that throws is retried, by [dev.hypha.RetryPolicy#during].
    ///
    /// @return such as `1h`
    String retryFor() default "0s";
}
