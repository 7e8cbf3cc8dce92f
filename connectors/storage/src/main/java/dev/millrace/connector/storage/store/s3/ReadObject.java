package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.ChangedFileException;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.StoreException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;

/**
 * Moves or deletes the version of an object that was read, and no later upload to its key. Each request has that version's ETag as
 * its condition. Some stores ignore the condition of a delete, so a look at the object comes right before it.
 */
final class ReadObject {

    /** Tells which object a copy is of: the copy of a multipart upload, or one encrypted with KMS, has another ETag. */
    private static final String SOURCE_ETAG = "millrace-source-etag";

    /** Amazon's limit for the names and values of an object's metadata. */
    private static final int METADATA_BYTES_MAX = 2048;

    private final S3Location object;
    private final FileLook read;
    private final HeadObjectResponse head;

    /** @throws ChangedFileException when the key has another version */
    ReadObject(S3Location object, FileLook read) throws IOException {
        this.object = object;
        this.read = read;
        this.head = S3Objects.head(object);
        if (!object.lookOf(head).equals(read)) {
            throw new ChangedFileException(object);
        }
    }

    /** Copies the object, unless an interrupted move has done so, and deletes it. */
    S3Location moveTo(S3Location folder) throws IOException {
        for (int number = 1; ; number++) {
            S3Location target = folder.resolve(Location.numbered(object.name(), number));
            if (!S3Objects.exists(target)) {
                copyTo(target);
            } else if (!isCopy(S3Objects.head(target))) {
                continue;
            }
            read.requireCurrent();
            delete();
            return target;
        }
    }

    private boolean isCopy(HeadObjectResponse other) {
        return head.eTag().equals(other.eTag())
                || mark().equals(other.metadata().get(SOURCE_ETAG));
    }

    private String mark() {
        return head.eTag().replace("\"", "");
    }

    private void copyTo(S3Location target) throws IOException {
        S3Settings settings = object.s3.settings();
        CopyObjectRequest request = CopyObjectRequest.builder()
                .sourceBucket(object.bucket)
                .sourceKey(object.key)
                .copySourceIfMatch(head.eTag())
                .destinationBucket(target.bucket)
                .destinationKey(target.key)
                .serverSideEncryption(settings.text(S3Settings.ENCRYPTION))
                .ssekmsKeyId(settings.text(S3Settings.KMS_KEY))
                .acl(settings.text(S3Settings.ACL))
                .applyMutation(this::addMark)
                .build();
        try {
            target.call(client -> client.copyObject(request));
        } catch (StoreException e) {
            throw changedOr(e);
        }
    }

    /** A copy can't add to the metadata, only replace all of it. */
    @SuppressWarnings("deprecation") // The request takes Expires only as a time.
    private void addMark(CopyObjectRequest.Builder copy) {
        Map<String, String> metadata = new HashMap<>(head.metadata());
        metadata.put(SOURCE_ETAG, mark());
        int bytes = metadata.entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        if (bytes <= METADATA_BYTES_MAX) {
            copy.metadataDirective(MetadataDirective.REPLACE)
                    .metadata(metadata)
                    .contentType(head.contentType())
                    .contentEncoding(head.contentEncoding())
                    .contentLanguage(head.contentLanguage())
                    .contentDisposition(head.contentDisposition())
                    .cacheControl(head.cacheControl())
                    .expires(head.expires());
        }
    }

    void delete() throws IOException {
        try {
            deleteIfMatch(head.eTag());
        } catch (StoreException e) {
            if (!S3Failures.isUnsupported(e)) {
                throw changedOr(e);
            }
            read.requireCurrent();
            deleteIfMatch(null);
        }
    }

    private void deleteIfMatch(@Nullable String etag) throws IOException {
        object.call(client -> client.deleteObject(
                request -> request.bucket(object.bucket).key(object.key).ifMatch(etag)));
    }

    private StoreException changedOr(StoreException failure) {
        return S3Failures.isFailedCondition(failure) ? new ChangedFileException(object) : failure;
    }
}
