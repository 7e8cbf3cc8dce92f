package dev.millrace.connect.worker.factory;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.task.error.ReplayCheck;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a sink's topics from the checkpoint of a replay until its task has read the replay, which takes long for a paused
 * sink. It holds the rows of one replay, and clients only meanwhile. Task's thread only.
 */
final class ReplayWatch implements ReplayCheck, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplayWatch.class);

    private final ConfiguredPlugins plugins;
    private final Clients clients;
    private final Clients.Owner owner;
    private @Nullable Watched watched;

    ReplayWatch(ConfiguredPlugins plugins, Clients clients, Clients.Owner owner) {
        this.plugins = plugins;
        this.clients = clients;
        this.owner = owner;
    }

    /** The deliveries of one checkpoint. */
    private final class Watched {
        final SinkRows rows = new SinkRows(plugins, owner.config());
        final BoundedReader reader = BoundedReader.of(clients.sinkConsumerSettings(owner));
        final Map<TopicPartition, Long> positions = new HashMap<>();
        final Map<Long, UUID> rowsByOffset = new HashMap<>();
        final Map<UUID, Boolean> overtaken = new HashMap<>();
        long checkpoint;
        long lastOffset = -1;

        void load(TopicPartition replays, long checkpoint) {
            this.checkpoint = checkpoint;
            reader.read(replays, checkpoint, this::add);
        }

        /** Returns false at the next replay. */
        boolean add(ConsumerRecord<byte[], byte[]> record) {
            long own = ReplayRecords.checkpointOf(record);
            if (record.offset() == checkpoint) {
                positions.putAll(ReplayRecords.offsetsIn(record));
            } else if (own == checkpoint) {
                lastOffset = record.offset();
                UUID row = rows.of(requireNonNull(ReplayRecords.original(record)));
                if (row != null) {
                    rowsByOffset.put(record.offset(), row);
                    overtaken.put(row, false);
                }
            }
            return own <= checkpoint;
        }

        void catchUp() {
            reader.follow(positions, record -> overtaken.replace(rows.of(record), true));
        }

        boolean isOvertaken(long offset) {
            return overtaken.getOrDefault(rowsByOffset.get(offset), false);
        }
    }

    @Override
    public Set<Long> outdated(List<ConsumerRecord<byte[], byte[]>> replayed) {
        Set<Long> outdated = new HashSet<>();
        Watched current = null;
        for (ConsumerRecord<byte[], byte[]> record : replayed) {
            if (ReplayRecords.checkpointOf(record) < 0) {
                continue;
            }
            Watched own = watch(record);
            if (!own.equals(current)) {
                current = own;
                own.catchUp();
            }
            if (own.isOvertaken(record.offset())) {
                outdated.add(record.offset());
            }
            if (record.offset() == own.lastOffset) {
                close();
            }
        }
        if (!outdated.isEmpty()) {
            LOG.info(
                    "Replayed letters are left out, since newer records of their keys have come: task={} count={}",
                    owner.task(),
                    outdated.size());
        }
        return outdated;
    }

    private Watched watch(ConsumerRecord<byte[], byte[]> record) {
        long checkpoint = ReplayRecords.checkpointOf(record);
        Watched known = watched;
        if (known != null && known.checkpoint == checkpoint && record.offset() <= known.lastOffset) {
            return known;
        }
        close();
        Watched next = new Watched();
        watched = next;
        next.load(new TopicPartition(record.topic(), record.partition()), checkpoint);
        return next;
    }

    @Override
    public void close() {
        Watched known = watched;
        watched = null;
        if (known != null) {
            known.reader.close();
            known.rows.close();
        }
    }
}
