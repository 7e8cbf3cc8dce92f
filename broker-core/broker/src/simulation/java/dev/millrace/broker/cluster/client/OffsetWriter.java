package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.world.World;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.requests.OffsetCommitRequest;

/** Commits growing offsets. It changes its group after a request without a response, which could overwrite a later offset. */
final class OffsetWriter extends Client {
    private final OffsetReader offsets;
    private long offset;

    OffsetWriter(World world, History history, OffsetReader offsets) {
        super(world, history);
        this.offsets = offsets;
    }

    @Override
    void round() {
        String group = "group-" + caller.unanswered();
        offset++;
        caller.call(
                Load.OFFSETS,
                () -> request(group),
                response -> {
                    offsets.onAcknowledged(group, offset);
                    nextRound();
                },
                Caller::requireRetriable);
    }

    private OffsetCommitRequest.Builder request(String group) {
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition().setCommittedOffset(offset);
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName(Load.TOPIC)
                .setPartitions(List.of(partition));
        return OffsetCommitRequest.Builder.forTopicNames(
                new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic)));
    }
}
