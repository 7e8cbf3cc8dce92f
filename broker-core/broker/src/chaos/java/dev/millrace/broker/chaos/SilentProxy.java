package dev.millrace.broker.chaos;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the connections to one listener. A cut connection stays open and carries nothing; its bytes arrive late, as
 * TCP delivers them when a network heals. Any thread.
 */
final class SilentProxy implements AutoCloseable {

    /** The origin of connections that no node has opened. */
    static final int CLIENT = 0;

    private static final Logger LOG = LoggerFactory.getLogger(SilentProxy.class);
    private static final Pattern NODE = Pattern.compile("millrace-node-(\\d+)");

    /** The size, API key, version and correlation id come before a request's client id. */
    private static final int CLIENT_ID_POSITION = 12;

    private static final int BUFFER_BYTES = 16 << 10;

    private final ServerSocket server = new ServerSocket();
    private final int targetPort;
    private final Thread acceptor;
    private IntPredicate cutOrigins = origin -> false;

    SilentProxy(int port, int targetPort) throws IOException {
        this.targetPort = targetPort;
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        acceptor = inBackground(() -> {
            while (true) {
                Socket caller = server.accept();
                inBackground(() -> serve(caller));
            }
        });
    }

    /** Silences both directions of the connections from these node ids, and heals all others. */
    synchronized void cut(IntPredicate origins) {
        cutOrigins = origins;
        notifyAll();
    }

    private synchronized void awaitLink(int origin) throws InterruptedException {
        while (cutOrigins.test(origin)) {
            wait();
        }
    }

    private void serve(Socket caller) throws IOException, InterruptedException {
        try (caller) {
            var requests = new DataInputStream(new BufferedInputStream(caller.getInputStream()));
            int origin = peekOrigin(requests);
            awaitLink(origin);
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
                inBackground(() -> copy(target.getInputStream(), caller, origin));
                copy(requests, target, origin);
            }
        }
    }

    private static int peekOrigin(DataInputStream requests) throws IOException {
        requests.mark(BUFFER_BYTES);
        int origin = ClusterSecurity.ON ? ClusterSecurity.originOf(requests) : originOf(requests);
        requests.reset();
        return origin;
    }

    private static int originOf(DataInputStream requests) throws IOException {
        requests.skipNBytes(CLIENT_ID_POSITION);
        Matcher node = NODE.matcher(requests.readUTF());
        return node.matches() ? Integer.parseInt(node.group(1)) : CLIENT;
    }

    private void copy(InputStream from, Socket to, int origin) throws IOException, InterruptedException {
        try {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                awaitLink(origin);
                to.getOutputStream().write(buffer, 0, count);
            }
        } finally {
            // The end of a connection does not cross a cut either.
            awaitLink(origin);
            to.close();
        }
    }

    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    private static Thread inBackground(Transfer transfer) {
        Thread thread = new Thread(
                () -> {
                    try {
                        transfer.run();
                    } catch (IOException | InterruptedException e) {
                        LOG.debug("A socket of the proxy has closed", e);
                    }
                },
                "proxy");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Refuses new connections, as the port of a dead process does. */
    @Override
    public void close() throws IOException, InterruptedException {
        server.close();
        // The port stays bound until the accept call has returned.
        acceptor.join();
        cut(origin -> false);
    }
}
