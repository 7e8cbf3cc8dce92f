package dev.millrace.schemas.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.utils.Utils;

/** A member of a group with the protocol type {@code sr}, as each instance of Confluent's registry and of Karapace is. */
final class ForeignRegistry implements AutoCloseable {

    /** The last version in which a member joins with one request. */
    private static final short VERSION = 3;

    private static final int SESSION_TIMEOUT_MS = 1_800_000;

    private final Socket socket;
    private final String group;
    private final String member;

    ForeignRegistry(String broker, String group) throws IOException {
        this.socket = new Socket(Utils.getHost(broker), Utils.getPort(broker));
        this.group = group;
        JoinGroupResponse joined = await().until(this::join, answer -> answer.error() == Errors.NONE);
        this.member = joined.data().memberId();
        var sync = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setGenerationId(joined.data().generationId());
        assertThat(call(new SyncGroupRequest.Builder(sync).build(VERSION)).errorCounts())
                .containsOnlyKeys(Errors.NONE);
    }

    private JoinGroupResponse join() throws IOException {
        call(new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData().setKey(group)).build(VERSION));
        var join = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("sr")
                .setSessionTimeoutMs(SESSION_TIMEOUT_MS)
                .setRebalanceTimeoutMs(SESSION_TIMEOUT_MS);
        join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("v0"));
        return (JoinGroupResponse) call(new JoinGroupRequest.Builder(join).build(VERSION));
    }

    private AbstractResponse call(AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "sr-1", 1);
        byte[] sent = Utils.toArray(request.serializeWithHeader(header));
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(sent.length);
        out.write(sent);
        var in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            var identity = new LeaveGroupRequestData.MemberIdentity().setMemberId(member);
            call(new LeaveGroupRequest.Builder(group, List.of(identity)).build(VERSION));
        }
    }
}
