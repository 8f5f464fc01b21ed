package dev.hypha.units;

import dev.hypha.DistributedRuntime;
import dev.hypha.Progress;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.UnitNames;
import dev.hypha.units.internal.Bundle;
import dev.hypha.units.internal.Deployer;
import dev.hypha.units.internal.Requests;
import dev.hypha.units.internal.Signed;
import dev.hypha.units.internal.UnitService;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Deploys, activates and removes the units of a cluster. Changes need the permission `administer`, and a key that
/// the workers trust. Thread safe.
///
/// ```java
/// DeployKey key = DeployKey.read(Path.of("deploy.key"));
/// Units units = Units.of(runtime);
/// units.deploy(Deployment.of("shop:2", Path.of("shop.jar")), key);
/// units.activate("shop:2", key);
/// long cents = runtime.spawn(ShopCalls.price("tea").in("shop")).join();
/// ```
///
/// Methods throw a [UnitException] if the workers refuse.
public final class Units {
    private final DistributedRuntime runtime;
    private final Consumer<Progress> progress;
    private final Optional<String> check;

    private Units(DistributedRuntime runtime, Consumer<Progress> progress, Optional<String> check) {
        this.check = check;
        this.runtime = runtime;
        this.progress = progress;
    }

    /// Returns the units of a runtime's cluster.
    ///
    /// @param runtime a local runtime, a worker or a client
    /// @return an object that needs no closing
    public static Units of(DistributedRuntime runtime) {
        return new Units(runtime, _ -> {}, Optional.empty());
    }

    /// Returns a view that reports uploads, and what a removal waits for.
    ///
    /// @param listener called by the thread that makes the change
    /// @return the view
    public Units reporting(Consumer<Progress> listener) {
        return new Units(runtime, listener, check);
    }

    /// Returns a view that activates a version only if one of its functions succeeds on every worker.
    ///
    /// @param function the whole name of one without parameters; it fails by throwing, or by returning false
    /// @return the view
    public Units checking(String function) {
        return new Units(runtime, progress, Optional.of(function));
    }

    /// Makes this runtime's own workers trust a key, as `units.trusted-keys` does.
    ///
    /// @param publicKey from [DeployKey#publicKey]
    public void trust(String publicKey) {
        NodeBridge.of(runtime)
                .group()
                .forEach(node -> UnitService.of(node.runtime()).accept(publicKey));
    }

    /// Uploads a version, without activating it. It returns when two workers have it, or the only one. Deploying the
    /// same bytes again replaces copies that were lost.
    ///
    /// @param deployment the version; one that exists or has existed must have the same content
    /// @param key signs it
    /// @return where it is known
    /// @throws InterruptedException if the thread is interrupted; the version may be deployed
    public UnitChange deploy(Deployment deployment, DeployKey key) throws InterruptedException {
        try (Bundle bundle = deployment.read()) {
            return deployer(key).deploy(deployment.version(), bundle);
        }
    }

    /// Loads a version on all workers, and then makes it the one that calls take. Running calls keep theirs. A
    /// version that was deployed after the active one must keep its functions and types, by the rules of
    /// `functions.lock`.
    ///
    /// @param version such as `shop:2`
    /// @param key signs the activation
    /// @return where it is active
    /// @throws InterruptedException if the thread is interrupted; the version may be active
    public UnitChange activate(String version, DeployKey key) throws InterruptedException {
        return deployer(key).activate(UnitNames.checked(version), false, check);
    }

    /// Activates a version like [#activate], even if it breaks the callers of the active one.
    ///
    /// @param version such as `shop:2`
    /// @param key signs the activation
    /// @return where it is active
    /// @throws InterruptedException if the thread is interrupted; the version may be active
    public UnitChange activateAcceptingChanges(String version, DeployKey key) throws InterruptedException {
        return deployer(key).activate(UnitNames.checked(version), true, check);
    }

    /// Waits until no call or job uses a version, and removes it. It is refused while durable calls pin it.
    ///
    /// @param unit a version that is not active, or a name for all versions
    /// @param key signs the removal
    /// @param wait the longest time to wait for calls
    /// @return where it is removed
    /// @throws InterruptedException if the thread is interrupted; the version may be removed
    public UnitChange remove(String unit, DeployKey key, Duration wait) throws InterruptedException {
        return deployer(key).remove(UnitNames.checked(unit), wait);
    }

    /// Ends a temporary unit of `hypha run`, whose program cannot load it again. Calls that have begun go on. This
    /// needs no key; the caller must be the unit's owner, or have the right to deploy.
    ///
    /// @param unit its name or its version, as [#list] has it
    /// @return where it has ended
    /// @throws InterruptedException if the thread is interrupted; the unit may have ended
    public UnitChange end(String unit) throws InterruptedException {
        return new Requests(runtime).end(UnitNames.checked(unit));
    }

    /// Asks all workers for their versions. This needs the permission `read-state`.
    ///
    /// @return their answers
    /// @throws InterruptedException if the thread is interrupted
    public UnitListing list() throws InterruptedException {
        return new Requests(runtime).list();
    }

    /// Asks the workers who has signed the last change of each unit. A unit runs only while they trust that key.
    ///
    /// @return public keys, by the names of units
    /// @throws InterruptedException if the thread is interrupted
    public Map<String, String> signers() throws InterruptedException {
        return new Requests(runtime).signers();
    }

    /// Asks the workers who has started the temporary units of `hypha run`.
    ///
    /// @param listing from [#list]
    /// @return identities, by the versions of the temporary units among its copies
    /// @throws InterruptedException if the thread is interrupted
    public Map<String, String> owners(UnitListing listing) throws InterruptedException {
        return new Requests(runtime).owners(listing);
    }

    private Deployer deployer(DeployKey key) {
        return new Deployer(new Requests(runtime), state -> Signed.of(state, key.publicKey(), key::sign), progress);
    }
}
