package dev.hypha.processor;

import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// The rules for types that can be sent to other machines.
///
/// @param text writes types as text
/// @param names the names of types on the wire
/// @param codecs the types that have codecs of their own
/// @param access decides which types generated code can name
/// @param refusals finds the error messages for refused types
/// @param members finds the members of types
/// @param sealedTypes finds the classes that sealed types permit
/// @param listed the types that annotations list
/// @param libraries the types with a format of their own
record WireRules(
        TypeText text,
        WireNames names,
        Codecs codecs,
        TypeAccess access,
        TypeRefusals refusals,
        Members members,
        SealedTypes sealedTypes,
        ListedTypes listed,
        LibraryTypes libraries) {
    static WireRules of(Elements elements, Types types, Codecs codecs) {
        return new WireRules(
                new TypeText(elements),
                new WireNames(),
                codecs,
                new TypeAccess(elements),
                new TypeRefusals(elements, types),
                new Members(types),
                new SealedTypes(types),
                new ListedTypes(elements, types),
                new LibraryTypes(elements));
    }
}
