/// A node that starts, reports and drains with a Spring Boot application. `docs/spring-boot.md` is the guide.
///
/// Inject [dev.hypha.DistributedRuntime], or [HyphaRuntime] for more. The properties below `hypha` configure it.
@NullMarked
package dev.hypha.spring;

import org.jspecify.annotations.NullMarked;
