package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.StagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Stages a file as a multipart upload, with one part in memory. */
final class S3Upload implements StagedFile {

    private final S3Partition partition;
    private final S3Location object;
    private final String target;
    private final int partBytes;
    private byte[] part = new byte[0];
    private int length;
    private @Nullable MultipartUpload upload;

    S3Upload(S3Partition partition, S3Location object, String target) {
        this.partition = partition;
        this.object = object;
        this.target = target;
        this.partBytes = object.s3.settings().number(S3Settings.PART_SIZE);
    }

    /** The upload begins with its first part. */
    @Override
    public void open() {}

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (length == partBytes) {
            send();
        }
        int count = Math.min(bytes.remaining(), partBytes - length);
        if (length + count > part.length) {
            part = Arrays.copyOf(part, (int) Math.min(partBytes, Math.max(2L * part.length, length + count)));
        }
        bytes.get(part, length, count);
        length += count;
    }

    private MultipartUpload send() throws IOException {
        if (upload == null) {
            partition.announce(target);
            upload = MultipartUpload.create(object);
        }
        upload.addPart(part, length);
        length = 0;
        return upload;
    }

    @Override
    public Manifest.Move complete() throws IOException {
        var move = new Manifest.Move(send().handle(), target);
        part = new byte[0];
        return move;
    }

    @Override
    public void abandon() throws IOException {
        if (upload != null && !partition.mayHaveCommitted(new Manifest.Move(upload.handle(), target))) {
            upload.abort();
        }
    }
}
