package dev.millrace.streams.runtime;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.progress.Backfills;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.process.progress.WatermarkTracker;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Asks the brokers how much of its input an application has processed, over all instances. */
public final class InputProgress {

    private final Engine engine;
    private final Admin admin;
    private final GroupOffsets offsets;

    public InputProgress(Engine engine, Admin admin) {
        this.engine = engine;
        this.admin = admin;
        this.offsets = new GroupOffsets(engine.settings.applicationId(), admin);
    }

    /**
     * Returns whether all input is processed and committed. The ends are those for {@code read_uncommitted} consumers:
     * committed input behind an open transaction may still be unread.
     *
     * <p>Offsets are requested before the ends. So the results of all input below the committed offsets are below the ends
     * of the repartition topics; if those ends are committed as well, no record is on its way between sub-topologies.
     *
     * <p>The rows that an added operator has yet to receive count as input, and so do results that wait for a watermark or a position, or whose {@code now()} lies before this start. Expired and deleted records count as processed. Of the global tables, only those of this instance are known.
     *
     * @throws org.apache.kafka.common.errors.ApiException if the brokers don't answer
     */
    public boolean drained() throws InterruptedException {
        Set<String> topics = TopicSetup.externalInputs(engine.topics, admin);
        topics.addAll(engine.topics.repartitionTopics());
        var global = new HashSet<>(engine.topics.globalTopics());
        global.removeIf(engine::hasPositions); // Those move with the steps, and an instance without tasks takes none.
        Map<TopicPartition, OffsetAndMetadata> committed = committed();
        List<OffsetAndMetadata> ofInput = committed.entrySet().stream()
                .filter(offset -> topics.contains(offset.getKey().topic()))
                .map(Map.Entry::getValue)
                .toList();
        return !awaitsBackfill(committed)
                && ofInput.stream().noneMatch(OffsetMetadata::awaitsPosition)
                && !QueryClock.isBehind(ofInput, engine.startWallClockMs)
                && offsets.hasReached(topics, GroupOffsets.offsetsOf(committed))
                && offsets.hasReached(global, engine.globalOffsets)
                && hasReleasedResults(committed);
    }

    /** Returns whether no result waits for a watermark that is still to come. */
    private boolean hasReleasedResults(Map<TopicPartition, OffsetAndMetadata> committed) throws InterruptedException {
        WatermarkPlan plan = engine.watermarkPlan;
        if (!plan.delaysResults()) {
            return true;
        }
        Set<TopicPartition> partitions = offsets.partitions(plan.topics());
        return !plan.withPartitionsOf(partitions).delaysResults()
                || WatermarkTracker.areSettled(plan, committed, partitions);
    }

    /** Returns whether an added operator has yet to receive some rows of its table. */
    boolean awaitsBackfill(Map<TopicPartition, OffsetAndMetadata> committed) {
        return engine.topics instanceof InternalTopics own && !Backfills.areCommitted(own, committed);
    }

    /** Returns the offsets that the application's instances have committed. */
    Map<TopicPartition, OffsetAndMetadata> committed() throws InterruptedException {
        return offsets.committed();
    }

    /** Returns the ends of all partitions of the topics, including open transactions. */
    Map<TopicPartition, Long> ends(Set<String> topics) throws InterruptedException {
        return offsets.ends(topics);
    }
}
