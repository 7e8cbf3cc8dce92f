package dev.millrace.streams.runtime.input;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Answers from a consumer's view of its partitions, which changes only with a poll. */
public final class ConsumerLag implements InputLag {

    private final Consumer<?, ?> consumer;
    private final boolean waits;
    private final long idleMsMax;
    private final int bufferedMax;
    private final Map<TopicPartition, Boolean> answers = new HashMap<>();
    private final Map<TopicPartition, Boolean> awaited = new HashMap<>();
    private InputLimits limits = InputLimits.NONE;
    private boolean tablesLoading;

    public ConsumerLag(Consumer<?, ?> consumer, Settings settings) {
        this.consumer = consumer;
        this.waits = settings.waitsForSlowInput();
        this.idleMsMax = settings.taskIdleMsMax();
        this.bufferedMax = settings.bufferedRecordsPerPartition();
    }

    /** Forgets the answers from before the last poll. */
    public void refresh(InputStatus input) {
        tablesLoading = input.tablesLoading();
        answers.clear();
        awaited.clear();
    }

    /** Sets the offsets beyond which no task waits for records. Call it with each refresh. */
    public void limit(InputLimits next) {
        limits = next;
    }

    @Override
    public boolean hasMore(TopicPartition partition) {
        return waits && awaited.computeIfAbsent(partition, this::hasMoreWithinLimit);
    }

    private boolean hasMoreWithinLimit(TopicPartition partition) {
        long limit = limits.of(partition);
        return limit == StreamTask.NO_LIMIT ? isBehind(partition) : consumer.position(partition) < limit;
    }

    @Override
    public boolean isBehind(TopicPartition partition) {
        return answers.computeIfAbsent(
                partition, empty -> consumer.currentLag(empty).orElse(1) > 0);
    }

    @Override
    public long idleMsMax() {
        return idleMsMax;
    }

    @Override
    public int bufferedMax() {
        return bufferedMax;
    }

    @Override
    public boolean tablesLoading() {
        return tablesLoading;
    }
}
