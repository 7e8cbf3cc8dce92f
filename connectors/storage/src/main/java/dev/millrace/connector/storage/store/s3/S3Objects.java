package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.function.Consumer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.utils.Md5Utils;

/** Requests for whole objects. */
final class S3Objects {

    private S3Objects() {}

    static HeadObjectResponse head(S3Location object) throws IOException {
        return object.call(client ->
                client.headObject(request -> request.bucket(object.bucket).key(object.key)));
    }

    static boolean exists(S3Location object) throws IOException {
        try {
            head(object);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Writes a small object, and returns its ETag. */
    static String put(S3Location object, byte[] contents, Consumer<PutObjectRequest.Builder> condition)
            throws IOException {
        S3Settings settings = object.s3.settings();
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(object.bucket)
                .key(object.key)
                .contentMD5(Md5Utils.md5AsBase64(contents))
                .serverSideEncryption(settings.text(S3Settings.ENCRYPTION))
                .ssekmsKeyId(settings.text(S3Settings.KMS_KEY))
                .acl(settings.text(S3Settings.ACL))
                .applyMutation(condition)
                .build();
        return object.call(client -> client.putObject(request, RequestBody.fromBytes(contents)))
                .eTag();
    }

    /** Copies an object, unless an interrupted move has done so, and deletes it. */
    static S3Location move(S3Location object, S3Location folder) throws IOException {
        String etag = head(object).eTag();
        for (int number = 1; ; number++) {
            S3Location target = folder.resolve(Location.numbered(object.name(), number));
            if (!exists(target)) {
                copy(object, target);
            } else if (!etag.equals(head(target).eTag())) {
                continue;
            }
            object.deleteIfExists();
            return target;
        }
    }

    private static void copy(S3Location object, S3Location target) throws IOException {
        S3Settings settings = object.s3.settings();
        CopyObjectRequest request = CopyObjectRequest.builder()
                .sourceBucket(object.bucket)
                .sourceKey(object.key)
                .destinationBucket(target.bucket)
                .destinationKey(target.key)
                .serverSideEncryption(settings.text(S3Settings.ENCRYPTION))
                .ssekmsKeyId(settings.text(S3Settings.KMS_KEY))
                .acl(settings.text(S3Settings.ACL))
                .build();
        target.call(client -> client.copyObject(request));
    }
}
