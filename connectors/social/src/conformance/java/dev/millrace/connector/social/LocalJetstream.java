package dev.millrace.connector.social;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.java_websocket.WebSocket;
import org.java_websocket.framing.Framedata;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;

/** Jetstream, with replay from a cursor and options in a first message. */
final class LocalJetstream extends WebSocketServer implements LocalNetwork {

    private static final Pattern CURSOR = Pattern.compile("cursor=(\\d+)");

    final List<String> options = new CopyOnWriteArrayList<>();
    final Map<WebSocket, Integer> pings = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final TreeMap<Long, String> events = new TreeMap<>();
    private final List<WebSocket> subscribers = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    LocalJetstream() {
        super(new InetSocketAddress("127.0.0.1", 0), 1);
        setTcpNoDelay(true);
        start();
        started.join();
    }

    @Override
    public int port() {
        return getPort();
    }

    @Override
    public Map<String, String> settings(int port) {
        // The client can miss a cut connection until this timeout, which has to be within the tests' patience.
        return Map.of(
                "read.timeout.ms", "3000", "network", "bluesky", "topic", "posts", "url", "ws://127.0.0.1:" + port);
    }

    @Override
    public void publish(int number) {
        Instant time = START.plusMillis(number);
        String event = """
                {"did":"did:plc:ada","time_us":%d,"kind":"commit","commit":{"operation":"create",
                "collection":"app.bsky.feed.post","rkey":"k%d","record":{"createdAt":"%s","text":"%d #Java",
                "facets":[{"features":[{"$type":"app.bsky.richtext.facet#tag","tag":"Java"}]}]}}}
                """.formatted(time.toEpochMilli() * 1000, number, time, number);
        synchronized (events) {
            events.put(time.toEpochMilli() * 1000, event);
            send(event);
        }
    }

    @Override
    public void send(String message) {
        broadcast(message, subscribers);
    }

    @Override
    public int openStreams() {
        return subscribers.size();
    }

    @Override
    public List<String> streamRequests() {
        return requests;
    }

    @Override
    public void onOpen(WebSocket client, ClientHandshake handshake) {
        requests.add(client.getResourceDescriptor());
        if (!client.getResourceDescriptor().contains("requireHello=true")) {
            subscribe(client);
        }
    }

    @Override
    public void onMessage(WebSocket client, String message) {
        options.add(message);
        subscribe(client);
    }

    private void subscribe(WebSocket client) {
        Matcher cursor = CURSOR.matcher(client.getResourceDescriptor());
        synchronized (events) {
            if (cursor.find()) {
                events.tailMap(Long.parseLong(cursor.group(1)))
                        .values()
                        .forEach(event -> broadcast(event, List.of(client)));
            }
            subscribers.add(client);
        }
    }

    @Override
    public void onWebsocketPing(WebSocket client, Framedata ping) {
        pings.merge(client, 1, Integer::sum);
        super.onWebsocketPing(client, ping);
    }

    @Override
    public void onClose(WebSocket client, int code, String reason, boolean remote) {
        subscribers.remove(client);
    }

    @Override
    public void onError(WebSocket client, Exception error) {
        started.completeExceptionally(error);
    }

    @Override
    public void onStart() {
        started.complete(null);
    }

    @Override
    public void close() {
        try {
            stop();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
