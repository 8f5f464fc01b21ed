package dev.hypha.ledger.hiero;

import com.swirlds.config.api.Configuration;
import com.swirlds.config.api.ConfigurationBuilder;
import com.swirlds.config.extensions.sources.SimpleConfigSource;
import com.swirlds.platform.builder.internal.StaticPlatformBuilder;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The settings in which a member differs from Hiero's defaults.
public final class HieroSettings {
    private HieroSettings() {}

    /// Sends Hiero's log to a file. It must be called before any class of Hiero is used.
    ///
    /// @param folder that of the engine
    public static void logTo(Path folder) {
        System.setProperty("hypha.ledger.log", folder.resolve("hiero.log").toString());
        System.setProperty("log4j2.configurationFile", "classpath:dev/hypha/ledger/hiero/log4j2.properties");
        System.setProperty("log4j2.disableJmx", "true");
    }

    /// Keeps Hiero from measuring the machine at its start, for which it has no setting. That would add a second to
    /// each change of the roster, and needs a file in the working folder.
    public static void skipMachineChecks() {
        try {
            Field done = StaticPlatformBuilder.class.getDeclaredField("staticSetupCompleted");
            done.setAccessible(true);
            done.setBoolean(null, true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this is not the version of Hiero that the engine was built for", e);
        }
    }

    /// Returns the settings of a member.
    ///
    /// @param folder for all its files
    /// @param node its number
    /// @param bind the only address at which it listens
    /// @param changes further settings
    /// @return the configuration
    public static Configuration of(Path folder, long node, InetSocketAddress bind, Map<String, String> changes) {
        // A member that has lost its log must first hear its own last events, or it would contradict them.
        boolean hasLog = Files.exists(folder.resolve("saved/preconsensus-events"));
        SimpleConfigSource source = new SimpleConfigSource()
                // By default it listens on all interfaces, and serves metrics on port 9999.
                .withStringValues(
                        "gossip.interfaceBindings",
                        List.of("{nodeId: " + node + ", hostname: \"" + bind.getHostString() + "\", port: "
                                + bind.getPort() + "}"))
                .withValue("prometheus.endpointEnabled", "false")
                .withValue("metrics.csvFileName", "")
                .withValue("metrics.csvOutputFolder", folder.toString())
                .withValue("crypto.keystorePassword", "Only-in-memory-1") // it guards nothing; a short one is warned of
                .withValue("paths.savedStateDir", folder.resolve("saved").toString())
                .withValue("event.enableEventStreaming", "false")
                .withValue("event.eventsLogDir", folder.resolve("events").toString())
                .withValue("event.preconsensus.inlinePcesSyncOption", "EVERY_SELF_EVENT")
                .withValue("event.preconsensus.minimumRetentionPeriod", "1m")
                .withValue("event.creation.maxOtherParents", "3")
                .withValue("merkleDb.initialCapacity", "100000")
                .withValue("merkleDb.maxNumOfKeys", "10000000")
                .withValue("platformStatus.observingStatusDelay", hasLog ? "500ms" : "10s")
                .withValue("reconnect.minimumTimeBetweenReconnects", "5s")
                .withValue("recycleBin.maximumFileAge", "1h")
                .withValue("recycleBin.collectionPeriod", "1h")
                // Its periods follow a time that a minority can stop. The engine counts rounds instead.
                .withValue("state.periodicSnapshotsEnabled", "false")
                // A busy member may be 25 rounds behind, and by default its signatures would then come too late.
                .withValue("state.roundsToKeepForSigning", "60")
                .withValue("state.signedStateDisk", "2");
        changes.forEach((key, value) -> {
            if (key.equals("gossip.endpointOverrides")) {
                source.withStringValues(key, List.of(value.split(";")));
            } else {
                source.withValue(key, value);
            }
        });
        return ConfigurationBuilder.create()
                .autoDiscoverExtensions()
                .withSource(source)
                .build();
    }
}
