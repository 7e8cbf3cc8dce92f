package dev.millrace.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.network.ReceiveBuffers;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.RequestMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server's handshake under virtual time. The server has no certificate, so no handshake succeeds. */
class TlsHandlerTest implements TlsHandler.Owner {

    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(new TlsHandler(this, tasks::add));

    TlsHandlerTest() throws Exception {
        tls.init(null, new TrustManager[0], null);
        channel.freezeTime();
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public SSLEngine onHandshake() {
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(false);
        return engine;
    }

    @Override
    public void onEstablished(SSLSession session) {
        events.add("established");
    }

    @Override
    public void onFailed(SSLException cause) {
        events.add(cause.getMessage());
        channel.pipeline().close();
    }

    @AfterEach
    void passes_no_bytes_on() {
        assertThat(channel.inboundMessages()).isEmpty();
        channel.finishAndReleaseAll();
    }

    private ByteBuf clientHello() throws SSLException {
        SSLEngine client = tls.createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        return Unpooled.wrappedBuffer(hello.flip());
    }

    private void pass(long time, TimeUnit unit) {
        channel.advanceTimeBy(time, unit);
        channel.runPendingTasks();
    }

    @Test
    void leaves_the_key_exchange_to_another_thread_and_notices_its_failure() throws SSLException {
        ByteBuf hello = clientHello();
        while (hello.isReadable()) {
            channel.writeInbound(hello.readRetainedSlice(1));
        }
        assertThat(events).isEmpty();
        assertThat(channel.outboundMessages()).isEmpty();

        tasks.remove().run();
        channel.runPendingTasks();

        assertThat(events).containsExactly("(handshake_failure) No available authentication scheme");
    }

    @Test
    void closes_a_connection_whose_handshake_takes_too_long() throws SSLException {
        channel.writeInbound(clientHello().writerIndex(50));

        pass(TlsHandler.HANDSHAKE_SECONDS_MAX, TimeUnit.SECONDS);
        pass(TlsHandler.LINGER_MS, TimeUnit.MILLISECONDS);

        assertThat(events).containsExactly("the handshake took more than 30 seconds");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    @SuppressWarnings("deprecation") // Netty's own way to ask for a buffer
    void keeps_encrypted_bytes_out_of_the_buffer_of_a_partial_frame() {
        FrameReader frames = new FrameReader(500, channel.alloc());
        frames.add(Unpooled.buffer().writeInt(500).writeZero(10));
        frames.next();
        EmbeddedChannel secured = new EmbeddedChannel();
        secured.pipeline().addFirst(TlsHandler.NAME, new TlsHandler(this, tasks::add));

        ReceiveBuffers.install(secured, new RequestMemory(1 << 20), frames);
        ByteBuf next = secured.config().getRecvByteBufAllocator().newHandle().allocate(secured.alloc());

        assertThat(next.capacity()).as("more than the rest of the frame").isGreaterThan(500);
        next.release();
        frames.close();
    }

    @Test
    void refuses_a_handshake_that_is_too_large() throws SSLException {
        channel.writeInbound(clientHello(), Unpooled.wrappedBuffer(new byte[TlsHandler.HANDSHAKE_BYTES_MAX + 1]));

        assertThat(events).containsExactly("the handshake has more than 98304 bytes");
    }
}
