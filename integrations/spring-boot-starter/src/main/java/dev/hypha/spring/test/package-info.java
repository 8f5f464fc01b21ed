/// A cluster with faults inside a `@SpringBootTest`. Start at [AutoConfigureTestCluster].
@NullMarked
package dev.hypha.spring.test;

import org.jspecify.annotations.NullMarked;
