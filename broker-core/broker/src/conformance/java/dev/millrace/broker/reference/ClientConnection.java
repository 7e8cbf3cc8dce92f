package dev.millrace.broker.reference;

import dev.millrace.testing.Patience;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.jspecify.annotations.Nullable;

/**
 * A client connection that sends every request in exactly the given version: no client library chooses versions,
 * retries or hides errors. Reconnects after the broker has closed the connection.
 */
final class ClientConnection implements AutoCloseable {

    private final InetSocketAddress address;
    private final String clientId;
    private @Nullable Socket socket;
    private int correlationId;

    ClientConnection(InetSocketAddress address, String clientId) {
        this.address = address;
        this.clientId = clientId;
    }

    /** Sends a request and returns the response. Null if the broker closed the connection or did not answer. */
    @Nullable
    ApiMessage send(ApiKeys key, short version, ApiMessage request) throws IOException {
        RequestHeader header = new RequestHeader(key, version, clientId, ++correlationId);
        ByteBuffer headerBytes = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, version).buffer();
        ByteBuffer answer = exchange(headerBytes, body);
        if (answer == null) {
            return null;
        }
        ResponseHeader.parse(answer, key.responseHeaderVersion(version));
        ApiMessage response = ApiMessageType.fromApiKey(key.id).newResponse();
        response.read(new ByteBufferAccessor(answer), version);
        if (answer.hasRemaining()) {
            throw new IOException(
                    key + " v" + version + ": " + answer.remaining() + " unexpected bytes at the end of the response");
        }
        return response;
    }

    /**
     * Sends a raw frame and returns the next one received. Null if the broker closed the connection or did not answer.
     */
    @Nullable
    ByteBuffer exchange(ByteBuffer header, ByteBuffer body) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + header.remaining() + body.remaining())
                .putInt(header.remaining() + body.remaining())
                .put(header)
                .put(body);
        try {
            Socket open = open();
            open.getOutputStream().write(frame.array());
            DataInputStream in = new DataInputStream(open.getInputStream());
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            return ByteBuffer.wrap(bytes);
        } catch (EOFException | SocketException | SocketTimeoutException e) {
            close();
            return null;
        }
    }

    private Socket open() throws IOException {
        if (socket == null) {
            socket = new Socket();
            socket.connect(address);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Patience.LIMIT_MS);
        }
        return socket;
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
