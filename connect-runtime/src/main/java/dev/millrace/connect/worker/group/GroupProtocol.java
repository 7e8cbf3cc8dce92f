package dev.millrace.connect.worker.group;

import static dev.millrace.connect.json.LenientJson.JSON;
import static java.util.Objects.requireNonNull;

import dev.millrace.connect.plan.group.Announcement;
import dev.millrace.connect.plan.group.Assignor;
import dev.millrace.connect.plan.group.Grant;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.utils.ByteBufferInputStream;
import org.jspecify.annotations.Nullable;

/** Carries announcements and grants as compressed JSON in the rounds of a consumer group. Assigns no partitions. The consumer creates it. */
public final class GroupProtocol implements ConsumerPartitionAssignor, Configurable {
    /** The consumer setting whose value is the {@link GroupMember}. */
    static final String MEMBER = "millrace.group.member";

    private @Nullable GroupMember member;

    @Override
    public void configure(Map<String, ?> settings) {
        member = (GroupMember) settings.get(MEMBER);
    }

    @Override
    public String name() {
        return "millrace-connect-1";
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return encode(requireNonNull(member).announce());
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        Map<String, Announcement> members = new HashMap<>();
        group.groupSubscription()
                .forEach((id, joined) -> members.put(id, decode(joined.userData(), Announcement.class)));
        Map<String, Assignment> assignments = new HashMap<>();
        Assignor.assign(members).forEach((id, grant) -> assignments.put(id, new Assignment(List.of(), encode(grant))));
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata group) {
        requireNonNull(member).onGrant(decode(assignment.userData(), Grant.class), group.generationId());
    }

    private static ByteBuffer encode(Object message) {
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            JSON.writeValue(out, message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static <T> T decode(ByteBuffer bytes, Class<T> type) {
        try (InputStream in = new GZIPInputStream(new ByteBufferInputStream(bytes.duplicate()))) {
            return JSON.readValue(in, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
