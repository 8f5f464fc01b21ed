package dev.hypha.sql.console;

import dev.hypha.NodeId;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.User;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.Requester;
import java.util.Optional;

/// A user of the console, with the rights that the console's policy gives.
record ConsoleRequester(User user) implements Requester {
    @Override
    public Identity identity() {
        return user.identity();
    }

    @Override
    public Optional<String> denial(Permission permission, String function) {
        try {
            user.require(permission, function);
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    @Override
    public boolean hasPolicyVersion() {
        return user.hasPolicyVersion();
    }

    @Override
    public boolean mayRead(NodeId node) {
        return user.mayRead(node);
    }
}
