package dev.millrace.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/**
 * Hands out loopback ports for servers that can't use port 0, because they restart or others must know their address first.
 * Thread-safe.
 *
 * <p>The ports stay free until the server binds them. They lie below the range of outgoing connections, and each JVM takes
 * them from a block of its own, which it reserves by listening on the block's first port. {@code -Dmillrace.ports=FIRST-LAST}
 * chooses another range.
 */
public final class FreePorts {

    private static final String RANGE = System.getProperty("millrace.ports", "20000-29999");
    private static final int BLOCK_SIZE = 50;
    private static final ServerSocket RESERVATION = reserveBlock();

    /** Position within the block. Ports are used in turn, so that the port of a stopped server is the last to be used again. */
    private static int position = 1;

    private FreePorts() {}

    /** Returns a free port. */
    public static int next() {
        return firstOf(1);
    }

    /** Returns the first of some consecutive free ports. */
    public static synchronized int firstOf(int count) {
        for (int tries = 0; tries < BLOCK_SIZE; tries++, position++) {
            if (position + count > BLOCK_SIZE) {
                position = 1;
            }
            int first = RESERVATION.getLocalPort() + position;
            if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
                position += count;
                return first;
            }
        }
        throw new IllegalStateException("The block at port " + RESERVATION.getLocalPort() + " has no " + count
                + " consecutive free ports: stop the servers of earlier tests");
    }

    private static ServerSocket reserveBlock() {
        String[] bounds = RANGE.split("-", 2);
        int end = Integer.parseInt(bounds[1]) + 1;
        var exhausted = new IllegalStateException("No block of ports is free in " + RANGE + ": set -Dmillrace.ports");
        for (int first = Integer.parseInt(bounds[0]); first + BLOCK_SIZE <= end; first += BLOCK_SIZE) {
            try {
                return listen(first);
            } catch (IOException inUse) {
                exhausted.addSuppressed(inUse);
            }
        }
        throw exhausted;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
