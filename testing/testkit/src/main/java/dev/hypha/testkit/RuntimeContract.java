package dev.hypha.testkit;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests for the contract of every runtime: local and clustered, over every transport. An implementation extends this
/// class and starts a cluster of its kind.
///
/// ```java
/// final class MemoryRuntimeTest extends RuntimeContract {
///     @Override
///     protected ClusterFixture start(FixtureSpec spec) {
///         return LocalFixture.start(spec, LocalTransport.MEMORY);
///     }
/// }
/// ```
public abstract class RuntimeContract {
    /// Starts a cluster. Its workers must have the label `worker`, the labels of the spec, and a bound `new
    /// Greeter("Hello")`.
    ///
    /// @param spec the cluster that the test needs
    /// @return the running cluster
    protected abstract ClusterFixture start(FixtureSpec spec);

    @Nested
    final class Needs extends NeedsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Results extends ResultsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Failures extends FailuresSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Retries extends RetriesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Cancelling extends CancellationSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Deadlines extends DeadlinesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Scopes extends ScopesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class ScopedJobs extends ScopedJobsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Losses extends LossesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Checkpoints extends CheckpointsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Threads extends ThreadsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Names extends NamesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class BadBehaviour extends BadFunctionsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Keys extends KeysSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class BrokenNodes extends BrokenNodesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Batches extends BatchesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Load extends LoadSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class TimeLimits extends TimeLimitsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    @EnabledOnOs({OS.LINUX, OS.MAC})
    final class Programs extends ProgramsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class PooledThreads extends PooledThreadsSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class Speculation extends SpeculationSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }

    @Nested
    final class PacedScopes extends PacedScopesSuite {
        @Override
        ClusterFixture start(FixtureSpec spec) {
            return RuntimeContract.this.start(spec);
        }
    }
}
