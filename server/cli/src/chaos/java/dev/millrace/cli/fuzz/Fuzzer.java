package dev.millrace.cli.fuzz;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** A client that sends one request after the other. One thread. */
interface Fuzzer {

    /** Sends a request and waits for its answer, or for the end of its connection. */
    void step(Answers answers) throws Exception;

    static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Answers.SILENCE_MS_MAX);
        return socket;
    }

    /**
     * Sends the same bytes on many connections, as far as the node takes them at once, and reads nothing.
     *
     * @return the connections, which the caller closes
     */
    static List<SocketChannel> crowd(int port, int count, byte[] start, byte[] bytes) throws IOException {
        List<SocketChannel> channels = new ArrayList<>();
        List<ByteBuffer[]> unsent = new ArrayList<>();
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        for (int i = 0; i < count; i++) {
            SocketChannel channel = SocketChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4096);
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.configureBlocking(false);
            channels.add(channel);
            unsent.add(new ByteBuffer[] {ByteBuffer.wrap(start), direct.duplicate()});
        }
        for (long sent = 1; sent > 0; ) {
            sent = 0;
            for (int i = 0; i < count; i++) {
                try {
                    sent += channels.get(i).isOpen() ? channels.get(i).write(unsent.get(i)) : 0;
                } catch (IOException closedByNode) {
                    channels.get(i).close();
                }
            }
        }
        return channels;
    }

    static void closeAll(List<SocketChannel> channels) throws IOException {
        for (SocketChannel channel : channels) {
            channel.close();
        }
        channels.clear();
    }
}
