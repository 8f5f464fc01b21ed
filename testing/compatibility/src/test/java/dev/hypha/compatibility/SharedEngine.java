package dev.hypha.compatibility;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.Sql;
import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/// Lets runs of `hypha sql` in the JVM of a [CorpusRunner] share one real engine, whose start costs many times as much
/// as a small query.
public final class SharedEngine implements Sql.Provider {
    private static final Sql.Engine ENGINE = Sql.startEngine();

    private static final ClassLoader FINDING_IT = new ClassLoader(SharedEngine.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            boolean listsProviders = name.equals("META-INF/services/" + Sql.Provider.class.getName());
            return super.getResources(listsProviders ? "shared-engine.txt" : name);
        }
    };

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ENGINE::close));
    }

    /// Runs a command, which gets the shared engine when it starts one.
    public static String serve(Callable<String> command) throws Exception {
        return ReleasedState.within(FINDING_IT, command);
    }

    @Override
    public Sql of(ClusterRuntime runtime) {
        return ENGINE.of(runtime);
    }

    @Override
    public Sql.Engine startEngine(OptionalLong memoryBytes) {
        return new Sql.Engine() {
            @Override
            public Sql local() {
                return ENGINE.local();
            }

            @Override
            public Sql of(ClusterRuntime runtime) {
                return ENGINE.of(runtime);
            }

            @Override
            public List<Catalogue> catalogues() {
                return ENGINE.catalogues();
            }

            @Override
            public void close() {}
        };
    }
}
