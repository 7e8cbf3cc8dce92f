package dev.millrace.streams.runtime;

import dev.millrace.streams.runtime.task.FollowedChangelog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the changelogs of one thread's standbys. It has its own consumer, so that its fetches never hold up a restoration. The stream thread only. */
final class StandbyReader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyReader.class);

    /** The time between two requests for the committed offsets of input topics that serve as changelogs. */
    private static final long OFFSETS_INTERVAL_MS = 500;

    private final Engine engine;
    private final Admin admin;
    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, FollowedChangelog> changelogs = new HashMap<>();
    private @Nullable Future<Map<TopicPartition, OffsetAndMetadata>> offsets;
    private long offsetsDueMs = Long.MIN_VALUE;

    StandbyReader(Engine engine, Admin admin, Consumer<byte[], byte[]> consumer) {
        this.engine = engine;
        this.admin = admin;
        this.consumer = consumer;
    }

    /** Begins to follow a standby's changelogs. Waits for the brokers. */
    void add(StandbyTask standby) throws InterruptedException {
        Map<TopicPartition, Long> committed = standby.followsInput()
                ? GroupOffsets.offsetsOf(new GroupOffsets(engine.settings.applicationId(), admin).committed())
                : Map.of();
        standby.resume(new ChangelogLookup(admin, standby.slot.changelogs), committed, engine.settings.exactlyOnce());
        changelogs.putAll(standby.changelogs);
        consumer.assign(changelogs.keySet());
        standby.positions().forEach(consumer::seek);
    }

    void remove(StandbyTask standby) {
        if (changelogs.keySet().removeAll(standby.changelogs.keySet())) {
            consumer.assign(changelogs.keySet());
        }
    }

    /**
     * Returns the next records. Pass them to {@link #apply} for each standby.
     *
     * @throws org.apache.kafka.clients.consumer.InvalidOffsetException if a changelog has lost the position of its standby
     */
    ConsumerRecords<byte[], byte[]> poll(Duration wait) throws InterruptedException {
        if (changelogs.isEmpty()) {
            return ConsumerRecords.empty(); // A program's own store may declare a changelog, and never register for it.
        }
        updateInputEnds();
        return consumer.poll(wait);
    }

    void apply(StandbyTask standby, ConsumerRecords<byte[], byte[]> polled) {
        standby.loggedTables().forEach(table -> table.storage.requireOpen());
        standby.changelogs.forEach((partition, changelog) -> {
            List<ConsumerRecord<byte[], byte[]>> records = polled.records(partition);
            long next = positionAfter(changelog, records);
            if (!changelog.isInput) {
                consumer.currentLag(partition).ifPresent(lag -> changelog.setEnd(next + Math.max(0, lag)));
            }
            changelog.apply(records, next);
            if (changelog.position() < next) {
                consumer.seek(partition, changelog.position());
                consumer.pause(Set.of(partition));
            }
        });
    }

    /** The consumer's position includes markers and aborted records. It has none while it checks a new leader's log. */
    private long positionAfter(FollowedChangelog changelog, List<ConsumerRecord<byte[], byte[]>> records) {
        try {
            return consumer.position(changelog.partition, Duration.ZERO);
        } catch (TimeoutException unknown) {
            return records.isEmpty()
                    ? changelog.position()
                    : records.get(records.size() - 1).offset() + 1;
        }
    }

    private void updateInputEnds() throws InterruptedException {
        Future<Map<TopicPartition, OffsetAndMetadata>> answer = offsets;
        if (answer != null && answer.isDone()) {
            offsets = null;
            try {
                TopicSetup.await(answer).forEach(this::onCommitted);
            } catch (RetriableException e) {
                LOG.warn("Standbys wait for the committed offsets; trying again: cause={}", e.getMessage());
            }
        } else if (answer == null && engine.clock.nowMs() >= offsetsDueMs) {
            offsetsDueMs = engine.clock.nowMs() + OFFSETS_INTERVAL_MS;
            if (changelogs.values().stream().anyMatch(changelog -> changelog.isInput)) {
                offsets = admin.listConsumerGroupOffsets(engine.settings.applicationId())
                        .partitionsToOffsetAndMetadata();
            }
        }
    }

    private void onCommitted(TopicPartition partition, @Nullable OffsetAndMetadata committed) {
        FollowedChangelog changelog = changelogs.get(partition);
        if (changelog != null && changelog.isInput && committed != null && committed.offset() > changelog.position()) {
            changelog.setEnd(committed.offset());
            consumer.resume(Set.of(partition));
        }
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
