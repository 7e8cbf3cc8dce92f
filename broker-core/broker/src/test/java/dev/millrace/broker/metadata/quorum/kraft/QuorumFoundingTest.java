package dev.millrace.broker.metadata.quorum.kraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import dev.millrace.broker.metadata.quorum.SingleNodeMetadataLog;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.snapshot.RecordsSnapshotReader;
import org.junit.jupiter.api.Test;

class QuorumFoundingTest {
    private static final RaftMember FOUNDER = new RaftMember(
            "cluster", 1, new Uuid(7, 7), List.of(new Endpoint("CONTROLLER", SecurityProtocol.PLAINTEXT, "one", 9093)));

    private final ManualLoop loop = new ManualLoop(1_000_000);

    @Test
    void a_power_failure_at_any_step_leaves_either_form_of_the_metadata_whole() throws IOException {
        SimulatedDisk standalone = standaloneWithTopic();
        Set<MetadataDirectory.Content> seen = new HashSet<>();
        boolean crashed = true;
        for (int step = 0; crashed; step++) {
            for (int seed = 0; seed < 2; seed++) {
                SimulatedDisk disk = standalone.copy(2L * step + seed);
                crashed = crashesWhileFounding(disk, step);
                disk.failPower();

                boolean joined = MetadataDirectory.hasJoinedQuorum(disk);
                MetadataDirectory.Content content = MetadataDirectory.recover(disk);
                assertThat(content)
                        .isEqualTo(joined ? MetadataDirectory.Content.QUORUM : MetadataDirectory.Content.STANDALONE);
                seen.add(content);
                if (!joined) {
                    QuorumFounding.found(disk, FOUNDER, loop);
                }
                assertThat(snapshotOf(disk))
                        .as("step %d", step)
                        .anyMatch(record -> record instanceof TopicRecord topic
                                && topic.name().equals("orders"));
            }
        }
        assertThat(seen).hasSize(2);
    }

    private SimulatedDisk standaloneWithTopic() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        try (var log = SingleNodeMetadataLog.open(disk, new ManualLoop(), Runnable::run)) {
            log.append(new MetadataEntry(0, 0, List.of(new MetadataEvent.TopicCreated("orders", new Uuid(1, 1)))));
        }
        return disk;
    }

    private boolean crashesWhileFounding(SimulatedDisk disk, int step) throws IOException {
        disk.crashAfter(step);
        try {
            QuorumFounding.found(disk, FOUNDER, loop);
            return false;
        } catch (SimulatedDisk.Crash crash) {
            return true;
        }
    }

    private List<ApiMessage> snapshotOf(SimulatedDisk disk) throws IOException {
        List<ApiMessage> records = new ArrayList<>();
        try (var log = new QuorumLog(disk, loop::nowMs);
                var reader = RecordsSnapshotReader.of(
                        log.latestSnapshot().orElseThrow(),
                        MetadataRecordSerde.INSTANCE,
                        BufferSupplier.NO_CACHING,
                        1 << 20,
                        true,
                        new LogContext())) {
            reader.forEachRemaining(batch -> batch.forEach(record -> records.add(record.message())));
        }
        return records;
    }
}
