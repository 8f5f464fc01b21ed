/// A cluster with faults inside a `@SpringBootTest`. Start at [AutoConfigureTestCluster].
/// [AutoConfigureWorkflowCheck] replays stored workflows on the beans instead.
@NullMarked
package dev.hypha.spring.test;

import org.jspecify.annotations.NullMarked;
