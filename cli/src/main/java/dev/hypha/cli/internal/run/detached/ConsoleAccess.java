package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.support.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/// How the owner of a run reaches its console. The addresses contain the token, so they belong in no log.
///
/// @param address on the loopback of the run's machine
/// @param urls those of `--url`
/// @param machine the name of the run's machine, if that is not the one that has read its folder
public record ConsoleAccess(String address, List<String> urls, Optional<String> machine) {
    static ConsoleAccess of(JsonObject json) {
        return new ConsoleAccess(
                json.text("address"),
                json.texts("urls"),
                json.has("machine") ? Optional.of(json.text("machine")) : Optional.empty());
    }

    /// Also the form of `-o json`.
    public JsonObject json() {
        JsonObject json = JsonObject.empty().set("address", address).set("urls", urls);
        machine.ifPresent(it -> json.set("machine", it));
        return json;
    }

    /// The address that a user opens.
    public String preferred() {
        return urls.isEmpty() ? address : urls.getFirst();
    }

    /// A line for the owner's terminal.
    public String sentence() {
        return "the console is at " + address + (urls.isEmpty() ? "" : " and at " + String.join(" and ", urls));
    }

    /// The value for `ssh -L` with which [#address] works on another machine.
    String forwarding() {
        URI url = URI.create(address);
        return url.getPort() + ":" + url.getRawAuthority();
    }
}
