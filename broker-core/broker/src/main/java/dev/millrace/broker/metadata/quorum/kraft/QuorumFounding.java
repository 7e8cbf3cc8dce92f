package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import dev.millrace.broker.metadata.quorum.SingleNodeMetadataLog;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotWriter;

/** Writes the first snapshot of a new quorum, whose only voter is this node. The metadata of a standalone node goes into it. Blocks on the disk. */
public final class QuorumFounding {
    private QuorumFounding() {}

    public static void found(Disk disk, RaftMember founder, Loop loop) throws IOException {
        ClusterImage standalone = MetadataDirectory.recover(disk) == MetadataDirectory.Content.STANDALONE
                ? SingleNodeMetadataLog.readImage(disk, founder.clusterId(), loop)
                : ClusterImage.empty(founder.clusterId());
        var voter = VoterSet.VoterNode.of(
                ReplicaKey.of(founder.nodeId(), founder.directoryId()),
                founder.endpoints(),
                Feature.KRAFT_VERSION.supportedVersionRange());
        MetadataDirectory.stage(disk);
        // Offsets continue the versions of the image, which clients know as the epoch of the features. Offset 0 is
        // Kafka's empty first snapshot.
        RawSnapshotWriter file = new SnapshotFiles(disk, MetadataDirectory.STAGED)
                .create(new OffsetAndEpoch(standalone.version(), 0))
                .orElseThrow();
        try (SnapshotWriter<ApiMessageAndVersion> snapshot = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(file)
                .setTime(new LoopTime(loop))
                .setLastContainedLogTimestamp(loop.nowMs())
                .setMaxBatchSizeBytes(KafkaRaftClient.MAX_BATCH_SIZE_BYTES)
                .setMemoryPool(new SmallBuffers())
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(VoterSet.fromMap(Map.of(founder.nodeId(), voter))))
                .build(MetadataRecordSerde.INSTANCE)) {
            if (standalone.version() > 0) {
                StandaloneRecords.of(standalone).forEach(record -> snapshot.append(List.of(record)));
            }
            snapshot.freeze();
        }
        new ElectionFile(disk, MetadataDirectory.STAGED)
                .writeElectionState(
                        ElectionState.withUnknownLeader(0, Set.of(founder.nodeId())), KRaftVersion.KRAFT_VERSION_1);
        MetadataDirectory.replaceWithStaged(disk);
    }
}
