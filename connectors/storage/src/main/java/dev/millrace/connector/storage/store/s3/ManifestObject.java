package dev.millrace.connector.storage.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads and writes the object with a manifest. A write succeeds only over the version that was last read or written. */
final class ManifestObject {

    private static final String WRONG_ETAG = '"' + "0".repeat(32) + '"';
    private static final String UPLOAD = "upload.";
    private static final String PUBLISHED = "published";
    /** Gives each version another ETag. */
    private static final String REVISION = "revision";

    /**
     * The object's contents.
     *
     * @param isPublished whether the manifest's uploads are known to be completed
     * @param uploads the files for which uploads may exist
     */
    record State(Manifest manifest, boolean isPublished, Set<String> uploads) {}

    private static final State ABSENT = new State(Manifest.EMPTY, true, Set.of());

    private final S3Location object;
    private State state = ABSENT;
    private @Nullable String etag;
    private String revision = "";
    private boolean isConditionTried;

    ManifestObject(S3Location object) {
        this.object = object;
    }

    /** Returns the version that was last read or written. */
    State state() {
        return state;
    }

    State read() throws IOException {
        try {
            ResponseBytes<GetObjectResponse> answer = object.call(client -> client.getObjectAsBytes(
                    request -> request.bucket(object.bucket).key(object.key)));
            Properties stored = new Properties();
            stored.load(new StringReader(answer.asUtf8String()));
            Set<String> uploads = stored.stringPropertyNames().stream()
                    .filter(name -> name.startsWith(UPLOAD))
                    .map(stored::getProperty)
                    .collect(Collectors.toSet());
            state = new State(Manifest.of(stored), Boolean.parseBoolean(stored.getProperty(PUBLISHED)), uploads);
            etag = answer.response().eTag();
            revision = stored.getProperty(REVISION, "");
        } catch (NoSuchFileException e) {
            state = ABSENT;
            etag = null;
        }
        return state;
    }

    /** @throws UnavailableException also when another task has written meanwhile */
    void write(State next) throws IOException {
        String written = UUID.randomUUID().toString();
        try {
            etag = put(bytes(next, written));
            state = next;
        } catch (UnavailableException e) {
            // After a lost answer, the SDK's retry conflicts with the first attempt.
            read();
            if (!revision.equals(written)) {
                throw e;
            }
        }
    }

    private String put(byte[] contents) throws IOException {
        if (!object.s3.settings().flag(S3Settings.CONDITIONAL_WRITES)) {
            return S3Objects.put(object, contents, request -> {});
        }
        if (etag != null && !isConditionTried) {
            Optional<String> written = putWithWrongEtag(contents);
            isConditionTried = true;
            if (written.isPresent()) {
                return written.get();
            }
        }
        return S3Objects.put(object, contents, request -> request.ifMatch(etag).ifNoneMatch(etag == null ? "*" : null));
    }

    /** Finds out whether the store checks the condition. One that does not would take the right ETag in the same way. */
    private Optional<String> putWithWrongEtag(byte[] contents) throws IOException {
        try {
            // MinIO drops the connection after its refusal, without saying so.
            String written = S3Objects.put(
                    object,
                    contents,
                    request -> request.ifMatch(WRONG_ETAG)
                            .overrideConfiguration(http -> http.putHeader("Connection", "close")));
            Code.INVALID_SETTING.warn(
                    "The store of s3://{} ignores If-Match, so a task that has lost its partition can write records a second"
                            + " time; use another store, or accept this with {enable.conditional.writes=false}",
                    object.bucket);
            return Optional.of(written);
        } catch (UnavailableException e) {
            if (S3Failures.isFailedCondition(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static byte[] bytes(State state, String revision) throws IOException {
        Properties stored = state.manifest().toProperties();
        stored.setProperty(PUBLISHED, Boolean.toString(state.isPublished()));
        stored.setProperty(REVISION, revision);
        int number = 0;
        for (String target : state.uploads()) {
            stored.setProperty(UPLOAD + number++, target);
        }
        StringWriter text = new StringWriter();
        stored.store(text, Manifest.COMMENT);
        return text.toString().getBytes(UTF_8);
    }
}
