package dev.millrace.connector.elasticsearch.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.http.ContentTooLongException;
import org.apache.http.nio.ContentDecoder;
import org.apache.http.nio.IOControl;
import org.elasticsearch.client.HeapBufferedAsyncResponseConsumer;

/** Receives a response up to a size. The client itself checks only a declared length, which a search does not have. */
final class BoundedResponse extends HeapBufferedAsyncResponseConsumer {

    private long bytes;

    BoundedResponse(int bytesMax) {
        super(bytesMax);
    }

    @Override
    protected void onContentReceived(ContentDecoder decoder, IOControl control) throws IOException {
        super.onContentReceived(
                new ContentDecoder() {
                    @Override
                    public int read(ByteBuffer target) throws IOException {
                        int count = decoder.read(target);
                        bytes += Math.max(0, count);
                        if (bytes > getBufferLimit()) {
                            throw new ContentTooLongException("the response is too long");
                        }
                        return count;
                    }

                    @Override
                    public boolean isCompleted() {
                        return decoder.isCompleted();
                    }
                },
                control);
    }
}
