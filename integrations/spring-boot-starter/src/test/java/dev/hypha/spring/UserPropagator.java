package dev.hypha.spring;

import dev.hypha.ContextPropagator;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.authentication.AccountStatusUserDetailsChecker;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.stereotype.Component;

@Component
class UserPropagator implements ContextPropagator {
    @Autowired
    UserDetailsService users;

    @Override
    public String name() {
        return "user";
    }

    @Override
    public Optional<String> capture() {
        return Optional.ofNullable(SecurityContextHolder.getContext().getAuthentication())
                .filter(new AuthenticationTrustResolverImpl()::isAuthenticated)
                .map(Authentication::getName);
    }

    @Override
    public <R, X extends Throwable> R callWith(String name, ScopedValue.CallableOp<R, X> function) throws X {
        UserDetails user = users.loadUserByUsername(name);
        new AccountStatusUserDetailsChecker().check(user);
        SecurityContext before = SecurityContextHolder.getContext();
        SecurityContextHolder.setContext(new SecurityContextImpl(
                UsernamePasswordAuthenticationToken.authenticated(user, null, user.getAuthorities())));
        try {
            return function.call();
        } finally {
            SecurityContextHolder.setContext(before);
        }
    }
}
