package dev.hypha.processor;

import dev.hypha.spi.FunctionTraits;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.TypeElement;

/// The types of a function, and properties derived from them.
///
/// @param parameters in the order of their declaration
/// @param result the result
/// @param text parameter types and result, in the form of [dev.hypha.spi.FunctionDescriptor#signature]
/// @param applicationTypes the application's types in parameters and result, by their names on the wire
/// @param takesFiles whether the arguments can contain a file
/// @param returnsFiles whether the result can
/// @param takesKept whether the arguments can name values that a pipeline keeps
/// @param returnsKept whether the result can
record Signature(
        List<Parameter> parameters,
        Result result,
        String text,
        Map<String, TypeElement> applicationTypes,
        boolean takesFiles,
        boolean returnsFiles,
        boolean takesKept,
        boolean returnsKept) {
    Signature {
        parameters = List.copyOf(parameters);
        applicationTypes = Map.copyOf(applicationTypes);
    }

    /// The properties of the function that the runtime uses.
    FunctionTraits traits(Declaration declaration, Plainness plainness, Immutability immutability) {
        return new FunctionTraits(
                declaration.version(),
                declaration.idempotent(),
                declaration.nonBlocking(),
                result.awaited(),
                parameters.stream().allMatch(each -> plainness.of(each.type())),
                parameters.stream().allMatch(each -> immutability.of(each.type())),
                result.none() || plainness.of(result.type()),
                result.none() || immutability.of(result.type()));
    }
}
