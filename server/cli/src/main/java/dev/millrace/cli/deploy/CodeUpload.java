package dev.millrace.cli.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.rest.CodeResource;
import dev.millrace.connect.worker.code.CodeStore;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.code.Artifact;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends the artifacts that a cluster lacks to one of its workers, a piece at a time. One thread. */
final class CodeUpload {

    private static final String ROUTE = "/deploy/code";
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final double MEBIBYTE = 1 << 20;

    private final RestClient client;
    private final Consumer<String> progress;
    private final List<Artifact> missing;
    private final long totalBytes;
    private long sentBytes;
    private long reportedNs = System.nanoTime();

    private CodeUpload(RestClient client, Consumer<String> progress, List<Artifact> missing) {
        this.client = client;
        this.progress = progress;
        this.missing = missing;
        this.totalBytes = missing.stream().mapToLong(CodeUpload::sizeBytes).sum();
    }

    /**
     * Asks the worker which artifacts are missing. Stores nothing.
     *
     * @throws UserError when an artifact is too large
     * @throws RestException when the worker takes no code
     */
    static CodeUpload prepare(RestClient client, List<Artifact> artifacts, Consumer<String> progress) {
        Map<String, Artifact> byDigest = new LinkedHashMap<>();
        for (Artifact artifact : artifacts) {
            if (sizeBytes(artifact) > CodeStore.ARTIFACT_BYTES_MAX) {
                throw new UserError(String.format(
                        Locale.ROOT,
                        "%s has %.1f MiB, and workers take at most %.0f MiB: split it into several entries of classpath:",
                        artifact.name(),
                        sizeBytes(artifact) / MEBIBYTE,
                        CodeStore.ARTIFACT_BYTES_MAX / MEBIBYTE));
            }
            byDigest.putIfAbsent(artifact.digest(), artifact);
        }
        var asked = new CodeResource.Digests(List.copyOf(byDigest.keySet()));
        byDigest.keySet()
                .retainAll(RestClient.as(client.send("POST", ROUTE + "/missing", asked), CodeResource.Digests.class)
                        .digests());
        return new CodeUpload(client, progress, List.copyOf(byDigest.values()));
    }

    /**
     * Returns the report of a dry run without its errors about the code that {@link #send} would supply. The worker has accepted
     * these digests already, so their absence is the only such error.
     */
    ApplyReport asIfSent(ApplyRequest request, ApplyReport dryRun) {
        List<Diagnostic> others = new ArrayList<>(dryRun.problems());
        for (ApplyRequest.Wanted job : request.connectors()) {
            List<String> digests = ConnectorDefinition.list(job.config().get(AbstractJobConnector.CODE));
            if (missing.stream().map(Artifact::digest).anyMatch(digests::contains)) {
                others.removeIf(found ->
                        found.connector().equals(job.name()) && found.setting().equals(AbstractJobConnector.CODE));
            }
        }
        return dryRun.withProblems(others);
    }

    void send() {
        for (Artifact artifact : missing) {
            try {
                send(artifact);
            } catch (IOException e) {
                throw new UserError(
                        artifact.name() + " can't be read (" + e + "), and nothing is deployed: try again", e);
            } catch (RestException e) {
                throw new UserError(
                        artifact.name() + " can't be uploaded, and nothing is deployed: " + e.getMessage(), e);
            }
        }
    }

    private void send(Artifact artifact) throws IOException {
        var begun = new CodeResource.Artifact(artifact.digest(), sizeBytes(artifact));
        var upload = RestClient.as(client.send("POST", ROUTE + "/uploads", begun), CodeResource.Upload.class);
        String path = ROUTE + RestClient.path("uploads", upload.id());
        try (InputStream in = Files.newInputStream(artifact.path())) {
            for (int number = 0; (long) number * upload.pieceBytes() < begun.sizeBytes(); number++) {
                byte[] piece = in.readNBytes(upload.pieceBytes());
                client.send("PUT", path + "/pieces/" + number, piece);
                report(artifact, piece.length);
            }
        }
        client.send("PUT", path + "/complete", null);
    }

    private void report(Artifact artifact, int bytes) {
        sentBytes += bytes;
        if (sentBytes < totalBytes && System.nanoTime() - reportedNs >= PROGRESS_INTERVAL_NS) {
            reportedNs = System.nanoTime();
            progress.accept(String.format(
                    Locale.ROOT,
                    "uploading %s: %.1f of %.1f MiB of code",
                    artifact.name(),
                    sentBytes / MEBIBYTE,
                    totalBytes / MEBIBYTE));
        }
    }

    private static long sizeBytes(Artifact artifact) {
        return artifact.path().toFile().length();
    }
}
