package dev.millrace.resolver;

import dev.millrace.cli.plugin.Coordinates;
import dev.millrace.cli.plugin.Resolver;
import dev.millrace.server.UserError;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.runtime.standalonestatic.StandaloneStaticRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.LocalRepositoryManager;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.graph.selector.AndDependencySelector;
import org.eclipse.aether.util.graph.selector.ExclusionDependencySelector;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;
import org.jspecify.annotations.Nullable;

/** Resolves an artifact's runtime class path as the artifact's own build does, with Maven Resolver. Stateless. */
public final class MavenResolver implements Resolver {

    /** The worker provides these libraries to all plugins. */
    private static final List<Exclusion> PROVIDED = List.of(
            exclusion("org.apache.kafka", "kafka-clients"),
            exclusion("org.apache.kafka", "connect-api"),
            exclusion("org.apache.kafka", "connect-json"),
            exclusion("org.apache.kafka", "connect-runtime"),
            exclusion("org.apache.kafka", "connect-transforms"),
            exclusion("org.slf4j", "slf4j-api"));

    private static final Set<String> RUNTIME_SCOPES = Set.of(JavaScopes.COMPILE, JavaScopes.RUNTIME);

    /** The first checksum that a repository has decides. Those in HTTP headers would come first, and are weak. */
    private static final Map<String, Object> STRONGEST_CHECKSUM = Map.of(
            "aether.checksums.algorithms", "SHA-512,SHA-256,SHA-1,MD5", "aether.connector.smartChecksums", false);

    private static Exclusion exclusion(String group, String artifact) {
        return new Exclusion(group, artifact, "*", "*");
    }

    @Override
    public List<Path> download(Request request, Path folder, Consumer<String> progress) {
        try (Context maven = open(request, folder, progress)) {
            RepositorySystemSession session = strict(maven.repositorySystemSession());
            List<RemoteRepository> repositories = Repositories.of(request.repositories(), maven);
            try {
                return resolve(request.artifact(), maven.repositorySystem(), session, repositories);
            } catch (RepositoryException e) {
                throw new UserError(MavenErrors.describe(e, repositories), e);
            }
        }
    }

    @Override
    public Path jar(Request request, Path folder, Consumer<String> progress) {
        try (Context maven = open(request, null, progress)) {
            LocalRepositoryManager local = maven.repositorySystemSession().getLocalRepositoryManager();
            Path jar = local.getRepository()
                    .getBasedir()
                    .toPath()
                    .resolve(local.getPathForLocalArtifact(
                            new DefaultArtifact(request.artifact().toString())));
            return Files.isRegularFile(jar)
                    ? jar
                    : download(request, folder, progress).get(0);
        }
    }

    /** @param folder replaces the user's local repository, whose files may never have been checked */
    private static Context open(Request request, @Nullable Path folder, Consumer<String> progress) {
        ContextOverrides overrides = ContextOverrides.create()
                .withUserSettings(true)
                .withUserSettingsXmlOverride(request.settings())
                .withLocalRepositoryOverride(folder)
                .keepBareRepositories(true)
                .ignoreArtifactDescriptorRepositories(true)
                .checksumPolicy(ContextOverrides.ChecksumPolicy.FAIL)
                .configProperties(STRONGEST_CHECKSUM)
                .transferListener(new DownloadProgress(progress))
                .build();
        try {
            return new StandaloneStaticRuntime().create(overrides);
        } catch (IllegalStateException e) {
            throw new UserError(MavenErrors.ofSettings(e, request.settings()), e);
        }
    }

    /** Maven goes on without the dependencies of a missing or invalid POM. A plugin would then fail when it runs. */
    private static RepositorySystemSession strict(RepositorySystemSession lenient) {
        return new DefaultRepositorySystemSession(lenient)
                .setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false))
                .setDependencySelector(new AndDependencySelector(
                        lenient.getDependencySelector(), new ExclusionDependencySelector(PROVIDED)));
    }

    private static List<Path> resolve(
            Coordinates wanted,
            RepositorySystem system,
            RepositorySystemSession session,
            List<RemoteRepository> repositories)
            throws RepositoryException {
        Artifact jar = new DefaultArtifact(wanted.group(), wanted.artifact(), "jar", wanted.version());
        ArtifactDescriptorResult pom =
                system.readArtifactDescriptor(session, new ArtifactDescriptorRequest(jar, repositories, null));
        CollectRequest graph = new CollectRequest()
                .setRootArtifact(pom.getArtifact())
                .setRepositories(repositories)
                .setManagedDependencies(pom.getManagedDependencies())
                .setDependencies(pom.getDependencies().stream()
                        .filter(dependency ->
                                RUNTIME_SCOPES.contains(dependency.getScope()) && !dependency.isOptional())
                        .toList());

        List<ArtifactResult> results = new ArrayList<>();
        results.add(system.resolveArtifact(session, new ArtifactRequest(pom.getArtifact(), repositories, null)));
        results.addAll(system.resolveDependencies(
                        session,
                        new DependencyRequest(graph, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME)))
                .getArtifactResults());
        return results.stream()
                .map(ArtifactResult::getArtifact)
                .filter(artifact -> artifact.getExtension().equals("jar"))
                .map(artifact -> artifact.getFile().toPath())
                .distinct()
                .toList();
    }
}
