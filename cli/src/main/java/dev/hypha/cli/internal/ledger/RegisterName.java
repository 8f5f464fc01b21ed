package dev.hypha.cli.internal.ledger;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A register as users write it: `SPACE/KEY`.
record RegisterName(String space, String key) {
    /// Until the command line is read.
    static final RegisterName NONE = new RegisterName("", "");

    /// Reads a name.
    static final class Reader implements ITypeConverter<RegisterName> {
        @Override
        public RegisterName convert(String text) {
            int slash = text.indexOf('/');
            if (slash < 1 || slash == text.length() - 1) {
                throw new TypeConversionException("'" + text + "' is not SPACE/KEY, such as releases/v7");
            }
            return new RegisterName(text.substring(0, slash), text.substring(slash + 1));
        }
    }
}
