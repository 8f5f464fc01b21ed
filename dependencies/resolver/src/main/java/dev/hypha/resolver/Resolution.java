package dev.hypha.resolver;

import eu.maveniverse.maven.mima.context.Context;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.artifact.ArtifactIdUtils;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;
import org.eclipse.aether.util.repository.SimpleResolutionErrorPolicy;

/// Finds the runtime class path that a Maven project with some dependencies would have.
final class Resolution {
    private final RepositorySystem system;
    private final DefaultRepositorySystemSession session;
    private final List<RemoteRepository> repositories;

    Resolution(Context maven) {
        system = maven.repositorySystem();
        session = new DefaultRepositorySystemSession(maven.repositorySystemSession());
        // Maven remembers a failure for a day, and hypha run has no -U.
        session.setResolutionErrorPolicy(new SimpleResolutionErrorPolicy(false, false));
        repositories = maven.remoteRepositories();
    }

    /// A POM among the libraries is imported as a BOM, and also brings its own dependencies.
    List<String> jarsOf(List<String> libraries, List<String> provided) throws RepositoryException {
        List<Artifact> artifacts = libraries.stream()
                .map(each -> each.split(":", -1))
                .<Artifact>map(parts -> new DefaultArtifact(parts[0], parts[1], parts[3], parts[2], parts[4]))
                .toList();
        List<Dependency> managed = managedBy(artifacts);
        CollectRequest collect =
                new CollectRequest().setRepositories(repositories).setManagedDependencies(managed);
        for (Artifact each : artifacts) {
            Dependency direct = each.getVersion().isEmpty() ? find(each, managed) : new Dependency(each, "");
            List<Exclusion> exclusions = new ArrayList<>(direct.getExclusions());
            provided.stream()
                    .map(name -> name.split(":", 2))
                    .forEach(parts -> exclusions.add(new Exclusion(parts[0], parts[1], "*", "*")));
            collect.addDependency(direct.setScope(JavaScopes.COMPILE).setExclusions(exclusions));
        }
        var request = new DependencyRequest(collect, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
        return system.resolveDependencies(session, request).getArtifactResults().stream()
                .map(ArtifactResult::getArtifact)
                .filter(each -> each.getExtension().equals("jar"))
                .map(each -> each.getFile().getAbsolutePath())
                .toList();
    }

    private List<Dependency> managedBy(List<Artifact> artifacts) throws RepositoryException {
        var strict = new DefaultRepositorySystemSession(session)
                .setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false));
        List<Dependency> managed = new ArrayList<>();
        for (Artifact each : artifacts) {
            if (each.getExtension().equals("pom") && !each.getVersion().isEmpty()) {
                managed.addAll(
                        system.readArtifactDescriptor(strict, new ArtifactDescriptorRequest(each, repositories, ""))
                                .getManagedDependencies());
            }
        }
        return managed;
    }

    private static Dependency find(Artifact artifact, List<Dependency> managed) throws RepositoryException {
        return managed.stream()
                .filter(each -> ArtifactIdUtils.equalsVersionlessId(each.getArtifact(), artifact))
                .findFirst()
                .orElseThrow(() -> new RepositoryException(artifact.getGroupId() + ":" + artifact.getArtifactId()
                        + " has no version, and no BOM (@pom) gives it one"));
    }
}
