package dev.hypha.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the section `rollout`, and returns its values in a normal form. There are none if the node does not drive.
final class RolloutReader {
    static final String PREFIX = "rollout.";

    private RolloutReader() {}

    static Map<String, String> read(Settings settings) {
        ConfigReader reader = new ConfigReader(settings);
        Map<String, Settings.Setting> named = settings.named(ConfigKey.ROLLOUT_SETTINGS);
        Settings.@Nullable Setting drive = settings.get(ConfigKey.ROLLOUT_DRIVE);
        if (drive == null) {
            Stream.concat(
                            named.values().stream(),
                            Stream.of(ConfigKey.ROLLOUT_ALLOW, ConfigKey.ROLLOUT_TOKEN_FILE, ConfigKey.ROLLOUT_TAKEOVER)
                                    .flatMap(key -> Stream.ofNullable(settings.get(key))))
                    .forEach(each -> settings.problem("004", each.place(), "needs rollout.drive; set it to true"));
        }
        if (drive == null || !reader.flag(ConfigKey.ROLLOUT_DRIVE)) {
            return Map.of();
        }
        Map<String, String> values = new HashMap<>();
        Optional<String> store = reader.optional(ConfigKey.CHECKPOINT_STORE, "a name", Typed::word);
        if (store.isEmpty()) {
            settings.problem("004", drive.place(), "needs checkpoint.store, which all nodes that drive must share");
        }
        store.ifPresent(name -> values.put(PREFIX + "store", name));
        values.put(
                ConfigKey.ROLLOUT_TAKEOVER.text(),
                reader.duration(ConfigKey.ROLLOUT_TAKEOVER, Duration.ofSeconds(1))
                        .toString());
        values.put(
                ConfigKey.ROLLOUT_ALLOW.text(),
                String.join(",", reader.list(ConfigKey.ROLLOUT_ALLOW, "patterns", text -> text)));
        reader.optional(ConfigKey.ROLLOUT_TOKEN_FILE, "the path of a file", settings::path)
                .ifPresent(file -> values.put(ConfigKey.ROLLOUT_TOKEN_FILE.text(), file.toString()));
        named.forEach((name, setting) -> values.put(ConfigKey.ROLLOUT_SETTINGS.text() + "." + name, setting.single()));
        return values;
    }
}
