package dev.hypha.codec;

import java.util.Locale;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes a locale as language, country and variant, like Fory. If that is not enough to identify the locale, for
/// example because it has a script, `#` and the language tag are appended to the variant.
///
/// An older reader takes the addition for a part of the variant, and sends it back unchanged.
final class LocaleSerializer extends ImmutableSerializer<Locale> {
    private static final char TAG = '#';

    LocaleSerializer(Config config) {
        super(config, Locale.class);
    }

    @Override
    public void write(WriteContext context, Locale value) {
        boolean plain = (value.getScript().isEmpty() && !value.hasExtensions())
                || Locale.of(value.getLanguage(), value.getCountry(), value.getVariant())
                        .equals(value); // such as th_TH_TH, whose variant means Thai digits
        context.writeString(value.getLanguage());
        context.writeString(value.getCountry());
        context.writeString(plain ? value.getVariant() : value.getVariant() + TAG + value.toLanguageTag());
    }

    @Override
    public Locale read(ReadContext context) {
        String language = context.readString();
        String country = context.readString();
        String variant = context.readString();
        int tag = variant.lastIndexOf(TAG);
        if (tag >= 0) {
            Locale whole = Locale.forLanguageTag(variant.substring(tag + 1));
            if (whole.getLanguage().equals(language)
                    && whole.getCountry().equals(country)
                    && whole.getVariant().equals(variant.substring(0, tag))) {
                return whole;
            }
        }
        return Locale.of(language, country, variant);
    }
}
