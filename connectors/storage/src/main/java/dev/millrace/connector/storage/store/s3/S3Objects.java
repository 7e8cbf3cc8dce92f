package dev.millrace.connector.storage.store.s3;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.function.Consumer;
import software.amazon.awssdk.core.sync.RequestBody;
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
}
