package dev.hypha.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/// Lets a `@SpringBootTest` inject a [dev.hypha.durable.WorkflowCheck], which replays exported workflows on the
/// application's beans. It needs `dev.hypha:durable`, and does not go with [AutoConfigureTestCluster].
///
/// The application's runtime is then the single node of that check, and its `Durable` has the check's temporary store.
/// So no step or submitted call runs, also if a workflow uses the injected `Durable`, and a `join` of one never
/// returns. The application's other beans are real, such as its data source.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Import(WorkflowCheckBeans.class)
public @interface AutoConfigureWorkflowCheck {}
