package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.spi.internal.CallName;

/// Tells a user which call of a step is meant, without any argument that could be a secret. It keeps no large one.
final class CallTitle {
    private final String function;
    private final String start;
    private final CallName name;

    CallTitle(Call<?> call, Task.Position position) {
        function = call.function().name();
        start = call.name().isPresent() ? "" : position.toString();
        name = new CallName(call);
    }

    /// Such as `input 17: file=in/a.avi`, or the name that the program has given.
    String input() {
        return name.text()
                .map(text -> start.isEmpty() ? text : start + ": " + text)
                .orElse(start);
    }

    @Override
    public String toString() {
        return function + " [" + input() + "]";
    }
}
