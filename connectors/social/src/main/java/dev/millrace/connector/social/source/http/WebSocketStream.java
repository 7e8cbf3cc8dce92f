package dev.millrace.connector.social.source.http;

import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Message;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads the messages of a WebSocket on demand, so that a slow reader slows the server down. Reader thread only. */
public final class WebSocketStream implements AutoCloseable {

    /** A part of a message. A pong is an empty part. */
    record Fragment(String text, boolean last) {}

    /**
     * Fragments per request; one request is always ahead. The JDK's client misses a connection's end while it has no demand,
     * and only the read timeout finds that end.
     */
    private static final int FRAGMENTS_PER_REQUEST = 64;

    private final WebSocket socket;
    private final Inbox<Fragment> inbox;
    private final int lengthMax;
    private boolean pings;
    private long taken;

    WebSocketStream(WebSocket socket, Inbox<Fragment> inbox, int lengthMax) {
        this.socket = socket;
        this.inbox = inbox;
        this.lengthMax = lengthMax;
    }

    /** Accepts a silent server as long as it answers pings. */
    public void keepAliveWithPings() {
        pings = true;
    }

    /** Sends a message. {@link #next} reports a failure. */
    public void send(String text) {
        watch(socket.sendText(text, true));
    }

    /** Returns the next message, or null when the server has closed the connection. */
    public @Nullable Message next() throws DisconnectException, InterruptedException {
        var text = new StringBuilder();
        boolean truncated = false;
        while (true) {
            if (++taken % FRAGMENTS_PER_REQUEST == 0) {
                socket.request(FRAGMENTS_PER_REQUEST);
            }
            Fragment fragment = inbox.take(this::maybePing);
            if (fragment == null) {
                return null;
            }
            int length = Math.min(fragment.text().length(), lengthMax - text.length());
            truncated |= length < fragment.text().length();
            text.append(fragment.text(), 0, length);
            if (fragment.last()) {
                return new Message(text.toString(), truncated);
            }
        }
    }

    private void maybePing() {
        if (pings) {
            watch(socket.sendPing(ByteBuffer.allocate(0)));
        }
    }

    private void watch(CompletableFuture<WebSocket> sending) {
        sending.exceptionally(error -> {
            inbox.end(error);
            return socket;
        });
    }

    @Override
    public void close() {
        socket.abort();
    }

    /** Runs on the HTTP client's threads. */
    record Receiver(Inbox<Fragment> inbox) implements WebSocket.Listener {

        @Override
        public void onOpen(WebSocket socket) {
            socket.request(2L * FRAGMENTS_PER_REQUEST);
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            inbox.add(new Fragment(text.toString(), last));
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer bytes, boolean last) {
            return onText(socket, StandardCharsets.UTF_8.decode(bytes), last);
        }

        @Override
        public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer payload) {
            return onText(socket, "", false);
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            inbox.end(null);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            inbox.end(error);
        }
    }
}
