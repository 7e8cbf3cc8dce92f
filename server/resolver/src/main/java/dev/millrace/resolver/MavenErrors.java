package dev.millrace.resolver;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.maven.model.building.ModelBuildingException;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.jspecify.annotations.Nullable;

/** Turns Maven's nested exceptions into one line with the file, the cause and the remedy. */
final class MavenErrors {

    private MavenErrors() {}

    static String describe(Exception failure, List<RemoteRepository> repositories) {
        List<Throwable> causes = causes(failure);
        List<ArtifactTransferException> transfers = causes.stream()
                .filter(ArtifactTransferException.class::isInstance)
                .map(ArtifactTransferException.class::cast)
                .toList();
        Optional<ArtifactTransferException> failed = transfers.stream()
                .filter(transfer -> !(transfer instanceof ArtifactNotFoundException))
                .findFirst();
        if (failed.isPresent()) {
            return ofTransfer(failed.get());
        }
        if (!transfers.isEmpty()) {
            return name(transfers.get(0).getArtifact()) + " is not in "
                    + repositories.stream().map(MavenErrors::address).collect(Collectors.joining(" or "))
                    + ": check the name and the version, or add its repository with --repository";
        }
        return failure.getMessage() + ": " + message(causes.get(causes.size() - 1)) + "; try another version";
    }

    private static String ofTransfer(ArtifactTransferException transfer) {
        String file = name(transfer.getArtifact()) + " in " + address(transfer.getRepository());
        if (transfer.getCause() instanceof ChecksumFailureException checksum) {
            return Objects.equals(checksum.getExpected(), checksum.getActual())
                    ? file + " has no checksum: publish a .sha512, .sha256 or .sha1 file with it"
                    : file + " has the checksum " + checksum.getActual() + ", not " + checksum.getExpected()
                            + ": the file is damaged or was changed; tell the repository's owner";
        }
        return file + " can't be downloaded (" + message(Objects.requireNonNullElse(transfer.getCause(), transfer))
                + "): check the address, and the login and proxy in Maven's settings.xml";
    }

    /** Gives the line only: the parser's message quotes the file, which has passwords. */
    static String ofSettings(IllegalStateException failure, @Nullable Path settings) {
        if (!(failure.getCause() instanceof SettingsBuildingException invalid)
                || invalid.getProblems().isEmpty()) {
            throw failure;
        }
        var problem = invalid.getProblems().get(0);
        String file = settings == null ? problem.getSource() : settings.toString();
        return file + (problem.getLineNumber() > 0 ? ":" + problem.getLineNumber() : "")
                + ": not a valid settings file of Maven: correct it, or name another with --settings";
    }

    /** Returns all causes, the deepest last. An exception has only one of several repositories' failures as its cause. */
    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> found = new ArrayList<>();
        Deque<Throwable> open = new ArrayDeque<>(List.of(failure));
        while (!open.isEmpty()) {
            Throwable next = open.poll();
            if (found.contains(next)) {
                continue;
            }
            found.add(next);
            if (next instanceof ArtifactResolutionException resolution) {
                resolution.getResults().stream()
                        .filter(result -> !result.isResolved())
                        .forEach(result -> open.addAll(result.getExceptions()));
            } else if (next instanceof ModelBuildingException model) {
                model.getProblems().stream()
                        .flatMap(problem -> Optional.ofNullable(problem.getException()).stream())
                        .forEach(open::add);
            } else if (next.getCause() != null) {
                open.add(next.getCause());
            }
        }
        return found;
    }

    private static String name(Artifact artifact) {
        return "the " + (artifact.getExtension().equals("pom") ? "POM" : artifact.getExtension()) + " of "
                + artifact.getGroupId() + ":" + artifact.getArtifactId() + ":" + artifact.getVersion();
    }

    private static String address(@Nullable RemoteRepository repository) {
        return repository == null ? "the repository" : Repositories.withoutLogin(repository.getUrl());
    }

    private static String message(Throwable failure) {
        return Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
    }
}
