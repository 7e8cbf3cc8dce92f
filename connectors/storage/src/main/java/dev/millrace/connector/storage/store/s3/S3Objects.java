package dev.millrace.connector.storage.store.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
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

    /** Writes an object of any size, part by part. */
    static void write(S3Location object, InputStream contents) throws IOException {
        int partBytes = object.s3.settings().number(S3Settings.PART_SIZE);
        byte[] part = contents.readNBytes(partBytes);
        if (part.length < partBytes) {
            put(object, part, request -> {});
            return;
        }
        MultipartUpload upload = MultipartUpload.create(object);
        try {
            for (int length = partBytes; length > 0; length = contents.readNBytes(part, 0, partBytes)) {
                upload.addPart(part, length);
            }
            upload.complete();
        } catch (IOException e) {
            Utils.closeQuietly(upload::abort, "the upload of " + object); // Logs a failure.
            throw e;
        }
    }
}
