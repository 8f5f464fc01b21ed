package dev.hypha.cluster;

import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.cluster.Settings.Setting;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.EngineLibrary;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.Section;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks the section of one [Library]: first each value by its kind, then all of them by the library.
final class SectionReader implements Section {
    private final Library library;
    private final Settings settings;
    private final ConfigReader reader;
    private final Map<String, String> values = new HashMap<>();

    private SectionReader(Library library, Settings settings) {
        this.library = library;
        this.settings = settings;
        this.reader = new ConfigReader(settings);
    }

    /// Reads the sections that are set, except those of engines, which [CoordinationReader] selects.
    static Map<String, String> readAll(Settings settings) {
        Map<String, String> values = new HashMap<>();
        if (!settings.ofLibraries("").isEmpty()) {
            for (Library library : ConfigKeys.libraries()) {
                if (!(library instanceof EngineLibrary)
                        && !settings.ofLibraries(library.section() + ".").isEmpty()) {
                    values.putAll(read(library, settings));
                }
            }
        }
        return values;
    }

    /// Returns the values for the library's service, and notes their problems in the settings.
    static Map<String, String> read(Library library, Settings settings) {
        SectionReader section = new SectionReader(library, settings);
        if (!section.isSwitchedOn()) {
            return Map.of();
        }
        library.keys().forEach(section::readKey);
        Map<String, String> checked = library.check(section);
        for (String key : checked.keySet()) {
            if (!key.startsWith(library.section() + ".")) {
                throw Libraries.refusal(library.getClass().getName() + " returns a value for '" + key
                        + "'; begin its key with '" + library.section() + ".'");
            }
        }
        return checked;
    }

    private boolean isSwitchedOn() {
        for (DeclaredKey key : library.keys()) {
            if (key.kind() == Kind.SWITCH) {
                @Nullable Setting setting = settings.get(key.text());
                if (setting == null) {
                    settings.ofLibraries(library.section() + ".")
                            .forEach(each ->
                                    settings.problem("004", each.place(), "needs " + key.text() + "; set it to true"));
                    return false;
                }
                return normal(key, setting).equals(Optional.of("true"));
            }
        }
        return true;
    }

    private void readKey(DeclaredKey key) {
        settings.named(key).forEach((name, setting) -> values.put(key.text() + "." + name, setting.single()));
        Optional.ofNullable(settings.get(key.text()))
                .flatMap(setting -> normal(key, setting))
                .or(() -> key.defaultText().isEmpty()
                        ? Optional.empty()
                        : normal(key, new Setting(List.of(key.defaultText()), "the default of '" + key.text() + "'")))
                .ifPresent(value -> values.put(key.text(), value));
    }

    /// Returns a value in the normal form of its kind, or notes its problem.
    private Optional<String> normal(DeclaredKey key, Setting setting) {
        String text = setting.single().strip();
        Optional<?> value = switch (key.kind()) {
            case TEXT, MAP -> Optional.of(text);
            case LIST -> Optional.of(String.join(",", Settings.split(setting.values())));
            case FLAG, SWITCH -> reader.parse(setting, text, "true or false", ConfigReader::truth);
            case NUMBER -> reader.parse(setting, text, "a whole number", it -> Long.parseLong(it.replace("_", "")));
            case SIZE -> reader.parse(setting, text, "a size such as 500MB or 1.5GB", MemorySizes::parseBytes);
            case DURATION -> reader.parse(setting, text, "a duration such as 500ms, 5s, 2m or PT5S", Durations::parse);
            case PATH ->
                namesBucket(key, text) ? Optional.of(text) : reader.parse(setting, text, "a path", settings::path);
        };
        return value.map(Object::toString);
    }

    /// Beside `store`, the key `path` is an option of that store.
    private boolean namesBucket(DeclaredKey key, String text) {
        return ObjectPath.is(text)
                && key.text().equals(library.section() + ".path")
                && typed(library.section() + ".store")
                        .filter(store -> !StorePaths.isPath(Typed.word(store), "path"))
                        .isPresent();
    }

    @Override
    public Map<String, String> values() {
        return new HashMap<>(values);
    }

    @Override
    public Optional<String> typed(String key) {
        return Optional.ofNullable(settings.get(key))
                .map(setting -> setting.single().strip());
    }

    @Override
    public void refuseValue(DeclaredKey key, String allowed) {
        String typed = typed(key.text()).orElseGet(key::defaultText);
        settings.problem("002", place(key), "must be " + allowed + ", was '" + typed + "'");
    }

    @Override
    public void refuse(DeclaredKey key, String why) {
        settings.problem("004", place(key), why);
    }

    private String place(DeclaredKey key) {
        @Nullable Setting setting = settings.get(key.text());
        return setting == null ? "'" + key.text() + "'" : setting.place();
    }
}
