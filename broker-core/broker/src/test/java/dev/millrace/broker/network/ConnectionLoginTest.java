package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.security.SecurityApis;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the limits of a connection that has not logged in, under virtual time. */
class ConnectionLoginTest {

    private static final int FRAME_BYTES_MAX = 4000;
    private static final int DELAY_MS = 700;

    private final RequestMemory requestMemory = new RequestMemory(1 << 20);
    private final ListenerLogins logins = new ListenerLogins(
            new ListenerSettings(
                    "IN",
                    SecurityProtocol.SASL_PLAINTEXT,
                    ListenerSettings.Peers.NONE,
                    Map.of(
                            "sasl.enabled.mechanisms", "SCRAM-SHA-256",
                            "sasl.server.max.receive.size", "" + FRAME_BYTES_MAX,
                            "connection.failed.authentication.delay.ms", "" + DELAY_MS)),
            () -> ClusterImage.empty("").clients());
    private final EmbeddedChannel channel = open();

    private EmbeddedChannel open() {
        ConnectionLimits limits = new ConnectionLimits(100, 100, Map.of(), 100, Map.of(), null);
        ClientQuotas quotas = new ClientQuotas(11, 1);
        Connections all = new Connections(
                requestMemory, new LargeRequests(16 << 20, Runnable::run), limits, quotas, (owner, error) -> {
                    throw new AssertionError(error);
                });
        all.logins().put("IN", logins);
        EmbeddedChannel opened = new EmbeddedChannel();
        opened.freezeTime();
        opened.config().setAutoRead(false);
        opened.pipeline()
                .addLast(new Connection(
                        new ApiRequest.Peer(
                                "id",
                                InetAddress.getLoopbackAddress(),
                                4711,
                                KafkaPrincipal.ANONYMOUS,
                                "IN",
                                SecurityProtocol.SASL_PLAINTEXT,
                                ApiRequest.Software.UNKNOWN),
                        new NetworkConfig(List.of(), 1, 1 << 20, 1 << 20, 1 << 20, -1, -1, -1, 50, limits, Map.of()),
                        new ApiHandlers(SecurityApis.saslHandlers(), new NoFeatures(), null),
                        quotas,
                        all,
                        new FrameReader(1 << 20, UnpooledByteBufAllocator.DEFAULT)));
        opened.pipeline().fireChannelActive();
        return opened;
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        logins.close();
        assertThat(logins.memory.bytesHeld()).isZero();
    }

    private void send(AbstractRequest request) {
        ByteBuffer bytes = request.serializeWithHeader(new RequestHeader(request.apiKey(), request.version(), "c", 1));
        channel.writeInbound(Unpooled.buffer().writeInt(bytes.remaining()).writeBytes(bytes));
    }

    private void sendPart(int announced, int sent) {
        channel.writeInbound(Unpooled.buffer().writeInt(announced).writeZero(sent));
    }

    private void pass(long ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"API_VERSIONS", "SASL_HANDSHAKE"},
            mode = EnumSource.Mode.EXCLUDE)
    void closes_without_an_answer_after_any_other_request(ApiKeys key) {
        channel.writeInbound(Unpooled.buffer().writeInt(11).writeShort(key.id).writeZero(9));

        pass(DELAY_MS);

        assertThat(channel.isOpen()).isFalse();
        assertThat(channel.outboundMessages()).isEmpty();
        assertThat(logins.counts.failed().sum()).isOne();
    }

    @Test
    void delays_a_refusal_and_takes_no_request_meanwhile() {
        send(new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1));
        send(new ApiVersionsRequest.Builder().build());

        pass(DELAY_MS - 1);
        assertThat(channel.outboundMessages()).isEmpty();
        pass(1);

        assertThat(channel.outboundMessages()).hasSize(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void closes_when_a_frame_above_the_limit_is_announced() {
        sendPart(FRAME_BYTES_MAX + 1, 0);

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void holds_no_memory_of_logged_in_clients() {
        sendPart(FRAME_BYTES_MAX, 3000);

        assertThat(requestMemory.bytesHeld()).isZero();
        assertThat(logins.memory.bytesHeld()).isGreaterThanOrEqualTo(3000);
    }

    @Test
    void closes_when_a_message_takes_too_long_although_bytes_arrive() {
        sendPart(100, 1);
        pass(ConnectionLogin.MESSAGE_MS_MAX - 1);
        channel.writeInbound(Unpooled.buffer().writeZero(1));

        pass(1);
        pass(DELAY_MS);

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void gives_each_message_its_own_time() {
        pass(ConnectionLogin.MESSAGE_MS_MAX - 1);
        send(new ApiVersionsRequest.Builder().build());

        pass(1);
        pass(DELAY_MS);

        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.outboundMessages()).singleElement().isInstanceOf(ByteBuf.class);
    }
}
