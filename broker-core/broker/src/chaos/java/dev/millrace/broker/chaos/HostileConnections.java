package dev.millrace.broker.chaos;

import dev.millrace.testing.Patience;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens connections that send corrupted requests, each until the broker closes it or has answered everything. */
final class HostileConnections {

    private static final int REQUESTS_PER_CONNECTION = 40;

    /** Some requests wait for an event, and some have no response. */
    private static final int ANSWER_MS_MAX = 30;

    /** One in this many connections sends all its requests at once. */
    private static final int BURSTS_ONE_IN = 8;

    private final int port;
    private final GuidedFuzzer requests;
    private final int requestsMax;
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger closedByBroker = new AtomicInteger();
    private volatile Exception failure;

    HostileConnections(int port, GuidedFuzzer requests, int requestsMax) {
        this.port = port;
        this.requests = requests;
        this.requestsMax = requestsMax;
    }

    void run(int threads) throws Exception {
        List<Thread> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            Thread thread = new Thread(this::runUntilDone, "hostile-" + i);
            thread.start();
            running.add(thread);
        }
        for (Thread thread : running) {
            thread.join();
        }
        if (failure != null) {
            throw failure;
        }
    }

    int sent() {
        return sent.get();
    }

    int connections() {
        return connections.get();
    }

    int closedByBroker() {
        return closedByBroker.get();
    }

    private void runUntilDone() {
        try {
            while (failure == null && sent.get() < requestsMax) {
                sendRequests();
                int done = connections.incrementAndGet();
                if (done % 10_000 == 0) {
                    System.out.println(sent + " requests over " + done + " connections: " + requests.figures());
                }
            }
        } catch (Exception e) {
            failure = e;
        }
    }

    private void sendRequests() throws IOException {
        boolean burst = sent.get() / REQUESTS_PER_CONNECTION % BURSTS_ONE_IN == 0;
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            if (burst) {
                sendAtOnce(socket);
            } else {
                sendOneByOne(socket);
            }
            socket.setSoLinger(true, 0); // otherwise a million connections would use up this machine's ports
        } catch (SocketException | EOFException closed) {
            closedByBroker.incrementAndGet(); // closed by the broker, as expected
        }
    }

    /** Ignores the responses: the first bad request resets the connection. */
    private void sendAtOnce(Socket socket) throws IOException {
        List<byte[]> frames = new ArrayList<>();
        int size = 0;
        for (int id = 0; id < REQUESTS_PER_CONNECTION; id++) {
            byte[] frame = requests.next(id);
            frames.add(frame);
            size += frame.length;
        }
        ByteBuffer all = ByteBuffer.allocate(size);
        frames.forEach(all::put);
        sent.addAndGet(REQUESTS_PER_CONNECTION);
        socket.setSoTimeout(Patience.LIMIT_MS);
        socket.getOutputStream().write(all.array());
        // The broker reads everything in transit before the end of the stream.
        socket.shutdownOutput();
        socket.getInputStream().readAllBytes();
    }

    private void sendOneByOne(Socket socket) throws IOException {
        socket.setSoTimeout(ANSWER_MS_MAX);
        for (int id = 0; id < REQUESTS_PER_CONNECTION; id++) {
            byte[] request = requests.next(id);
            sent.incrementAndGet();
            try {
                socket.getOutputStream().write(request);
                requests.onOutcome(request, response(socket));
            } catch (SocketTimeoutException e) {
                requests.onSilence(request);
                return;
            } catch (SocketException | EOFException closed) {
                requests.onOutcome(request, null);
                throw closed;
            }
        }
    }

    private static byte[] response(Socket socket) throws IOException {
        byte[] size = socket.getInputStream().readNBytes(4);
        if (size.length < 4) {
            throw new EOFException();
        }
        return socket.getInputStream().readNBytes(ByteBuffer.wrap(size).getInt());
    }
}
