package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.UnavailableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Reads one version of an object in ranges, which grow while it is read in order. No connection is in use between two reads, so a
 * paused task loses none, and the SDK can repeat each request. One thread at a time.
 */
final class S3Download implements SeekableByteChannel {

    private static final int RANGE_BYTES_MIN = 256 << 10;
    private static final int RANGE_BYTES_MAX = 8 << 20;

    private final S3Location object;
    private final long size;
    private final String etag;
    private byte[] range = new byte[0];
    private long rangeStart;
    private long position;
    private boolean isOpen = true;

    S3Download(S3Location object) throws IOException {
        HeadObjectResponse head = S3Objects.head(object);
        this.object = object;
        this.size = head.contentLength();
        this.etag = head.eTag();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (position >= size) {
            return -1;
        }
        if (position < rangeStart || position >= rangeStart + range.length) {
            fetch();
        }
        int from = (int) (position - rangeStart);
        int length = Math.min(into.remaining(), range.length - from);
        into.put(range, from, length);
        position += length;
        return length;
    }

    private void fetch() throws IOException {
        int grown = position == rangeStart + range.length ? Math.min(4 * range.length, RANGE_BYTES_MAX) : 0;
        long length = Math.min(Math.max(grown, RANGE_BYTES_MIN), size - position);
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(object.bucket)
                .key(object.key)
                .range("bytes=" + position + "-" + (position + length - 1))
                .ifMatch(etag)
                .build();
        byte[] bytes = object.call(client -> client.getObjectAsBytes(request)).asByteArrayUnsafe();
        if (bytes.length != length) {
            throw new UnavailableException(
                    object + ": the store has sent " + bytes.length + " bytes instead of " + length, null);
        }
        range = bytes;
        rangeStart = position;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer bytes) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long newSize) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() {
        isOpen = false;
    }
}
