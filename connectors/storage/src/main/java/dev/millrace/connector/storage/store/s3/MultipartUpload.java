package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.StoreException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.utils.Md5Utils;

/** The requests for one multipart upload. One thread at a time. */
final class MultipartUpload {

    private final S3Location object;
    private final String id;
    private final List<String> etags = new ArrayList<>();

    private MultipartUpload(S3Location object, String id) {
        this.object = object;
        this.id = id;
    }

    static MultipartUpload create(S3Location object) throws IOException {
        S3Settings settings = object.s3.settings();
        CreateMultipartUploadRequest request = CreateMultipartUploadRequest.builder()
                .bucket(object.bucket)
                .key(object.key)
                .serverSideEncryption(settings.text(S3Settings.ENCRYPTION))
                .ssekmsKeyId(settings.text(S3Settings.KMS_KEY))
                .acl(settings.text(S3Settings.ACL))
                .build();
        return new MultipartUpload(
                object,
                object.call(client -> client.createMultipartUpload(request)).uploadId());
    }

    /** Returns the open uploads of an object. MinIO lists them by a whole key only. */
    static List<MultipartUpload> list(S3Location object) throws IOException {
        ListMultipartUploadsRequest request = ListMultipartUploadsRequest.builder()
                .bucket(object.bucket)
                .prefix(object.key)
                .build();
        return object.call(client -> client.listMultipartUploadsPaginator(request).uploads().stream()
                .filter(upload -> upload.key().equals(object.key))
                .map(upload -> new MultipartUpload(object, upload.uploadId()))
                .toList());
    }

    /** Reads the result of {@link #handle}. */
    static MultipartUpload parse(S3Location object, String handle) {
        List<String> words = List.of(handle.split(" "));
        var upload = new MultipartUpload(object, words.get(0));
        upload.etags.addAll(words.subList(1, words.size()));
        return upload;
    }

    /** Returns all that another task needs to complete the upload. */
    String handle() {
        return id + " " + String.join(" ", etags);
    }

    void addPart(byte[] bytes, int length) throws IOException {
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(object.bucket)
                .key(object.key)
                .uploadId(id)
                .partNumber(etags.size() + 1)
                .contentMD5(Md5Utils.md5AsBase64(new ByteArrayInputStream(bytes, 0, length)))
                .build();
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
        try {
            etags.add(object.call(client -> client.uploadPart(request, body)).eTag());
        } catch (NoSuchFileException e) {
            throw new StoreException(
                    "the upload of " + object
                            + " was aborted by another task or program; restart the task to write its records again",
                    e);
        }
    }

    /** @throws NoSuchFileException when the upload was completed or aborted before */
    void complete() throws IOException {
        List<CompletedPart> parts = IntStream.range(0, etags.size())
                .mapToObj(i -> CompletedPart.builder()
                        .partNumber(i + 1)
                        .eTag(etags.get(i))
                        .build())
                .toList();
        object.call(client -> client.completeMultipartUpload(request -> request.bucket(object.bucket)
                .key(object.key)
                .uploadId(id)
                .multipartUpload(upload -> upload.parts(parts))));
    }

    /** Returns whether the upload was still open. */
    boolean abort() throws IOException {
        try {
            object.call(client -> client.abortMultipartUpload(
                    request -> request.bucket(object.bucket).key(object.key).uploadId(id)));
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
