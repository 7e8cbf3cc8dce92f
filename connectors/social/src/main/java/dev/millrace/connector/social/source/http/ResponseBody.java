package dev.millrace.connector.social.source.http;

import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Message;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Reads an HTTP response on demand, so that a slow reader slows the server down. Reader thread only. */
public final class ResponseBody implements AutoCloseable {

    private static final int TEXT_BYTES_MAX = 16 << 20;

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final Queue<Message> lines = new ArrayDeque<>();
    private final Inbox<List<ByteBuffer>> inbox;
    private final LineSplitter splitter;

    ResponseBody(Flow.Publisher<List<ByteBuffer>> body, Inbox<List<ByteBuffer>> inbox, int lineBytesMax) {
        this.inbox = inbox;
        this.splitter = new LineSplitter(lineBytesMax);
        body.subscribe(new Receiver());
    }

    /** Returns the next line, or null at the end. An unfinished last line belongs to a cut message and is dropped. */
    public @Nullable Message nextLine() throws DisconnectException, InterruptedException {
        while (lines.isEmpty()) {
            List<ByteBuffer> chunk = nextChunk();
            if (chunk == null) {
                return null;
            }
            chunk.forEach(bytes -> splitter.split(bytes, lines::add));
        }
        return lines.remove();
    }

    /** Returns the whole body. */
    String text() throws DisconnectException, InterruptedException {
        var text = new ByteArrayOutputStream();
        for (List<ByteBuffer> chunk = nextChunk(); chunk != null; chunk = nextChunk()) {
            for (ByteBuffer buffer : chunk) {
                byte[] bytes = new byte[buffer.remaining()];
                buffer.get(bytes);
                text.writeBytes(bytes);
            }
            if (text.size() > TEXT_BYTES_MAX) {
                throw DisconnectException.server("a response has more than " + TEXT_BYTES_MAX + " bytes");
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private @Nullable List<ByteBuffer> nextChunk() throws DisconnectException, InterruptedException {
        subscription.thenAccept(body -> body.request(1));
        return inbox.take(() -> {});
    }

    @Override
    public void close() {
        subscription.thenAccept(Flow.Subscription::cancel);
    }

    private final class Receiver implements Flow.Subscriber<List<ByteBuffer>> {

        @Override
        public void onSubscribe(Flow.Subscription body) {
            subscription.complete(body);
        }

        @Override
        public void onNext(List<ByteBuffer> chunk) {
            inbox.add(chunk);
        }

        @Override
        public void onError(Throwable error) {
            inbox.end(error);
        }

        @Override
        public void onComplete() {
            inbox.end(null);
        }
    }
}
