package dev.hypha.spi.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;

/// The zone and the locale of this JVM, which decide how code reads and writes dates, numbers and letter case.
public final class JvmDefaults {
    private JvmDefaults() {}

    /// Such as `Europe/Berlin, de-DE`.
    public static String text() {
        Locale format = Locale.getDefault(Locale.Category.FORMAT);
        return TimeZone.getDefault().getID() + ", " + Locale.getDefault().toLanguageTag()
                + (format.equals(Locale.getDefault()) ? "" : " with formats of " + format.toLanguageTag());
    }

    /// The option that gives another JVM this zone.
    public static String zoneOption() {
        return "-Duser.timezone=" + TimeZone.getDefault().getID();
    }

    /// The options that give another JVM this locale.
    public static List<String> localeOptions() {
        List<String> options = new ArrayList<>(optionsOf(Locale.getDefault(), ""));
        for (Locale.Category each : Locale.Category.values()) {
            if (!Locale.getDefault(each).equals(Locale.getDefault())) {
                options.addAll(
                        optionsOf(Locale.getDefault(each), "." + each.name().toLowerCase(Locale.ROOT)));
            }
        }
        return options;
    }

    private static List<String> optionsOf(Locale locale, String category) {
        return List.of(
                "-Duser.language" + category + "=" + locale.getLanguage(),
                "-Duser.script" + category + "=" + locale.getScript(),
                "-Duser.country" + category + "=" + locale.getCountry(),
                "-Duser.variant" + category + "=" + locale.getVariant());
    }
}
