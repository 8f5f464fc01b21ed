package dev.hypha.cluster;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/// Finds environment variables that look like settings but are not. Most are typing errors, which would otherwise go
/// unnoticed.
final class UnknownVariables {
    private static final Logger LOG = NodeLog.of(ClusterConfig.class);

    /// A name that installers use for the folder of a program.
    private static final String HOME = "HYPHA_HOME";

    /// The variables that Kubernetes sets in every container for a service whose name begins with `hypha`.
    private static final Pattern OF_A_SERVICE = Pattern.compile(
            "HYPHA_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_(ADDR|PORT|PROTO))?)=.*"
                    + "|HYPHA_(\\w+_)?PORT=(tcp|udp|sctp)://.*",
            Pattern.DOTALL);

    private UnknownVariables() {}

    /// Logs a warning for each.
    ///
    /// @param config can refer to other variables, such as one that contains a password
    static void warn(Map<String, String> environment, ClusterConfig config) {
        in(environment, config).forEach(LOG::warn);
    }

    /// Returns the warnings, sorted by name.
    static List<String> in(Map<String, String> environment, ClusterConfig config) {
        Set<String> known = new HashSet<>(config.checkpoints().options().values());
        known.addAll(config.settings().values());
        known.addAll(config.observation().forServices().values()); // as that of jobs.password-variable
        known.addAll(environment.values()); // as that of HYPHA_CHECKPOINT_PASSWORD_VARIABLE
        known.add(HOME);
        Arrays.stream(ConfigKey.values()).map(key -> key.declared().variable()).forEach(known::add);
        List<String> problems = new ArrayList<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            if (name.toUpperCase(Locale.ROOT).startsWith(DeclaredKey.VARIABLE_PREFIX)
                    && !value.isBlank()
                    && !known.contains(name)
                    && !OF_A_SERVICE.matcher(name + "=" + value).matches()
                    && ConfigKeys.all().stream().noneMatch(key -> key.variable().equals(name))) {
                String path = name.substring(DeclaredKey.VARIABLE_PREFIX.length());
                problems.add(
                        "HYP-CONF-001 environment variable " + name + " is not a setting and is ignored; did you mean "
                                + ConfigKeys.nearest(path).variable() + "?");
            }
        });
        return problems;
    }
}
