package dev.millrace.connector.contract;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands between a connector and a server on this machine: the connector connects to {@link #port} instead of the server's.
 * Thread-safe.
 */
public final class TcpProxy implements Connection, AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1024;

    private enum State {
        OPEN,
        CUT,
        HANGING,
        CLOSED
    }

    private final InetSocketAddress server;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Thread acceptor;
    private State state = State.OPEN;

    /** @param serverPort the port of a server on the loopback address */
    public TcpProxy(int serverPort) throws IOException {
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort);
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        acceptor = start("accept", this::accept);
    }

    /** Returns the port on the loopback address to connect to. */
    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void cut() {
        change(State.CUT);
        closeSockets();
    }

    @Override
    public void hang() {
        change(State.HANGING);
    }

    @Override
    public void restore() {
        change(State.OPEN);
    }

    @Override
    public void close() throws IOException {
        change(State.CLOSED);
        listener.close();
        closeSockets();
        try {
            acceptor.join(); // The port takes connections until this thread has left its accept.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void change(State next) {
        state = next;
        notifyAll();
    }

    /** Registers a connection's sockets if the proxy is open. One step, so that no connection escapes a cut. */
    private synchronized boolean admit(Socket client, Socket target) throws InterruptedException {
        awaitNotHanging();
        if (state == State.OPEN) {
            sockets.add(client);
            sockets.add(target);
        }
        return state == State.OPEN;
    }

    private synchronized void awaitNotHanging() throws InterruptedException {
        while (state == State.HANGING) {
            wait();
        }
    }

    private void accept() throws IOException, InterruptedException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            Socket target = new Socket();
            if (admit(client, target)) {
                connect(client, target);
            } else {
                client.close();
                target.close();
            }
        }
    }

    private void connect(Socket client, Socket target) {
        try {
            target.connect(server);
        } catch (IOException e) {
            close(client); // The server is down, which its client must see.
            close(target);
            return;
        }
        start("requests", () -> copy(client, target));
        start("responses", () -> copy(target, client));
    }

    private void copy(Socket from, Socket to) throws IOException, InterruptedException {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                awaitNotHanging();
                out.write(buffer, 0, length);
            }
        } finally {
            close(from);
            close(to);
        }
    }

    private void closeSockets() {
        sockets.forEach(this::close);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new AssertionError("a socket of the test can't be closed", e);
        }
    }

    private interface Loop {
        void run() throws IOException, InterruptedException;
    }

    private static Thread start(String name, Loop loop) {
        return Thread.ofPlatform().name("contract-proxy-" + name).daemon().start(() -> {
            try {
                loop.run();
            } catch (IOException | InterruptedException e) {
                // The connection has ended, which is what the proxy is for. Both its sockets are closed.
                Thread.currentThread().interrupt();
            }
        });
    }
}
