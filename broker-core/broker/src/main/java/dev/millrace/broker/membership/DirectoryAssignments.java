package dev.millrace.broker.membership;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.peer.BrokerSession;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the controller which log directory holds each replica, so that it can move the leaders of a failed disk (KIP-858). Metadata loop only. */
final class DirectoryAssignments {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryAssignments.class);
    private static final long TIMEOUT_MS = 5_000;

    private final MembershipContext context;
    private final BrokerSession session;
    private final Partitions partitions;
    private boolean sending;
    private boolean reported;

    DirectoryAssignments(MembershipContext context, BrokerSession session, Partitions partitions) {
        this.context = context;
        this.session = session;
        this.partitions = partitions;
    }

    /** Returns whether the controller has once known all directories. Until then it may take a replica on a new disk for offline. */
    boolean wereReported() {
        return reported;
    }

    List<Uuid> offline() {
        return ids(partitions.offlineLogDirs());
    }

    List<Uuid> cordoned() {
        return ids(partitions.cordonedLogDirs());
    }

    private List<Uuid> ids(List<String> paths) {
        return paths.stream()
                .map(context.identity().logDirs()::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Sends the assignments that differ from the metadata. */
    void report() {
        BrokerImage own = context.image().get().broker(context.nodeId());
        if (sending || own == null) {
            return;
        }
        if (own.directories().isEmpty()) {
            // The cluster's metadata.version is below 3.7.
            reported = true;
            if (!offline().isEmpty()) {
                context.onFailure()
                        .accept("log.dirs=" + String.join(",", partitions.offlineLogDirs())
                                + ": its disk has failed. Repair or replace it, then restart the broker");
            }
            return;
        }
        List<DirectoryData> changes = partitions.all().stream()
                .flatMap(partition -> changeOf(partition, own).stream())
                .limit(AssignReplicasToDirsRequest.MAX_ASSIGNMENTS_PER_REQUEST)
                .toList();
        reported |= changes.isEmpty();
        if (!changes.isEmpty()) {
            sending = true;
            var request = new AssignReplicasToDirsRequestData()
                    .setBrokerId(context.nodeId())
                    .setBrokerEpoch(session.epoch())
                    .setDirectories(changes);
            // The next report repeats the assignments that the metadata still lacks.
            context.controller()
                    .send(
                            new AssignReplicasToDirsRequest.Builder(request),
                            TIMEOUT_MS,
                            ResponseCallback.of(response -> sending = false, error -> {
                                LOG.debug("can't assign replicas to directories, retrying", error);
                                sending = false;
                            }));
        }
    }

    private Optional<DirectoryData> changeOf(Partition partition, BrokerImage own) {
        Uuid recorded = partition.image().directoryOf(context.nodeId());
        String path = partitions.logDirOf(partition.id());
        Uuid actual = path == null ? null : context.identity().logDirs().get(path);
        if (partition.isOffline()) {
            actual = own.hasOnline(recorded) ? DirectoryId.LOST : recorded;
        }
        if (actual == null || actual.equals(recorded)) {
            return Optional.empty();
        }
        TopicData topic = new TopicData()
                .setTopicId(partition.id().topicId())
                .setPartitions(List.of(
                        new PartitionData().setPartitionIndex(partition.id().partition())));
        return Optional.of(new DirectoryData().setId(actual).setTopics(List.of(topic)));
    }
}
