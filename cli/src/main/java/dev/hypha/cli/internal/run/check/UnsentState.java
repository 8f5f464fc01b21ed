package dev.hypha.cli.internal.run.check;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.core.internal.reach.StateReads;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;

/// Warns once of each thing that the program has, that a function reads, and that workers do not get. Thread safe.
///
/// The first call of a function waits for the analysis, so that the warning comes before the function does any harm.
public final class UnsentState implements RuntimeListener {
    private static final Logger LOG = NodeLog.of(UnsentState.class);

    /// Each host has its own, and a function that reads one wants that.
    static final Set<String> OF_HOST =
            Set.of("HOME", "HOSTNAME", "JAVA_HOME", "LOGNAME", "PATH", "PWD", "SHELL", "TMPDIR", "USER");

    private final CachedReads reads;
    private final Predicate<String> workersLackVariable;
    private final Messages messages;
    private final ZoneId zone = ZoneId.systemDefault(); // before the properties, because it sets one
    private final Locale locale = Locale.getDefault();
    private final Locale formats = Locale.getDefault(Locale.Category.FORMAT);
    private final Properties properties = (Properties) System.getProperties().clone();
    private final Map<FunctionDescriptor<?, ?>, Set<String>> propertiesRead = new ConcurrentHashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /// Takes the present properties, zone and locale as those of the workers.
    public UnsentState(
            List<Path> programJars, RunCache cache, Predicate<String> workersLackVariable, Messages messages) {
        this.reads = new CachedReads(programJars, cache);
        this.workersLackVariable = workersLackVariable;
        this.messages = messages;
    }

    @Override
    public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
        FunctionDescriptor<?, ?> function = call.call().function();
        if (Objects.equals(function.getClass().getClassLoader(), UnsentState.class.getClassLoader())) {
            return CallListener.NONE; // one of Hypha's
        }
        for (String name : propertiesRead.computeIfAbsent(function, this::examine)) {
            if (!Objects.equals(System.getProperties().getProperty(name), properties.getProperty(name))
                    && warned.add("property " + name)) {
                warn(function.name() + " reads the property " + name
                        + ", which the program has changed only in its own JVM;"
                        + " pass the value as an argument, or start with -D" + name + "=VALUE");
            }
        }
        checkDefaults();
        return CallListener.NONE;
    }

    /// Warns of what cannot change during a run.
    ///
    /// @return the properties that the function reads
    private Set<String> examine(FunctionDescriptor<?, ?> function) {
        try {
            StateReads found = reads.of(function.getClass());
            for (String name : found.fields()) {
                if (warned.add("field " + name)) {
                    warn(
                            function.name() + " reads the static field " + name
                                    + ", which the program sets only in its own JVM,"
                                    + " so workers have its initial value; pass the value as an argument, or set it in a NodeSetup");
                }
            }
            for (String name : found.variables()) {
                if (System.getenv(name) != null
                        && !OF_HOST.contains(name)
                        && workersLackVariable.test(name)
                        && warned.add("variable " + name)) {
                    warn(function.name() + " reads the variable " + name
                            + ", which is set here and is not sent to the workers; send it with --env " + name);
                }
            }
            return found.properties();
        } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
            LOG.debug("the code of {} cannot be examined", function.name(), e);
            return Set.of();
        }
    }

    /// The JDK and libraries read these in too many places to tell whether a function does.
    private void checkDefaults() {
        ZoneId zoneNow = ZoneId.systemDefault();
        if (!zoneNow.equals(zone) && !zoneNow.normalized().equals(zone.normalized()) && warned.add("zone")) {
            warn("the program has changed its default time zone to " + zoneNow + ", but not that of the workers;"
                    + " start with JDK_JAVA_OPTIONS=-Duser.timezone=" + zoneNow);
        }
        Locale formatsNow = Locale.getDefault(Locale.Category.FORMAT);
        if (!(Locale.getDefault().equals(locale) && formatsNow.equals(formats)) && warned.add("locale")) {
            warn("the program has changed its default locale to " + formatsNow.toLanguageTag()
                    + ", but not that of the workers;" + " start with JDK_JAVA_OPTIONS='-Duser.language="
                    + formatsNow.getLanguage() + " -Duser.country=" + formatsNow.getCountry() + "'");
        }
    }

    private void warn(String text) {
        messages.say("HYP-LAUNCH-006 " + text);
    }
}
