package dev.millrace.streams.runtime;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.process.InputLag;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Answers from a consumer's view of its partitions, which changes only with a poll. */
final class ConsumerLag implements InputLag {

    private final Consumer<?, ?> consumer;
    private final boolean waits;
    private final long idleMsMax;
    private final int bufferedMax;
    private final Map<TopicPartition, Boolean> answers = new HashMap<>();
    private boolean tablesLoading;

    ConsumerLag(Consumer<?, ?> consumer, Settings settings) {
        this.consumer = consumer;
        this.waits = settings.waitsForSlowInput();
        this.idleMsMax = settings.taskIdleMsMax();
        this.bufferedMax = settings.bufferedRecordsPerPartition();
    }

    /** Forgets the answers from before the last poll. */
    void refresh(InputStatus input) {
        tablesLoading = input.tablesLoading();
        answers.clear();
    }

    @Override
    public boolean hasMore(TopicPartition partition) {
        return waits && isBehind(partition);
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
