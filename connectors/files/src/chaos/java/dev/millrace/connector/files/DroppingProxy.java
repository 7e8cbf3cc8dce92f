package dev.millrace.connector.files;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Drops connections at random, within requests and in place of answers. Can end the client in place of an answer, too. */
final class DroppingProxy implements AutoCloseable {

    final AtomicInteger drops = new AtomicInteger();

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger answersLeft = new AtomicInteger();
    private final Random random;
    private volatile Process victim;

    DroppingProxy(int serverPort, Random random) throws IOException {
        this.random = random;
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                threads.submit(() -> copy(client, server, false));
                threads.submit(() -> copy(server, client, true));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    void killAfter(int answers, Process process) {
        victim = process;
        answersLeft.set(answers);
    }

    private Void copy(Socket from, Socket to, boolean isAnswer) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[64 << 10];
            for (int length = from.getInputStream().read(bytes);
                    length >= 0;
                    length = from.getInputStream().read(bytes)) {
                if (isAnswer && answersLeft.decrementAndGet() == 0) {
                    victim.destroyForcibly();
                }
                if (random.nextInt(isAnswer ? 12 : 200) == 0) {
                    drops.incrementAndGet();
                    break;
                }
                to.getOutputStream().write(bytes, 0, length);
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
