package dev.millrace.streams.testing;

import dev.millrace.streams.Topology;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.schedule.OrderedCommit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;

/** Runs the only task of a topology from topic "in" to topic "out" with at-least-once. A crash keeps any prefix of each topic's unacknowledged records. */
final class CrashingTask implements RecordCollector {

    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final Settings SETTINGS =
            Settings.parse(Map.of("application.id", "test", "bootstrap.servers", "none:0"));

    private final TopicLog log = new TopicLog();
    private final Map<String, List<Runnable>> unacknowledged = new LinkedHashMap<>();
    private final DrivenTask task;
    private final Random random;
    private final int crashPercent;

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** @param crashPercent the chance of a crash before each step of a commit */
    CrashingTask(Topology topology, int cachedKeysMax, int crashPercent, Random random) {
        this.random = random;
        this.crashPercent = crashPercent;
        var topics = new InternalTopics(SETTINGS.applicationId(), topology.plan());
        var blueprint =
                new TaskBlueprint(topics, SETTINGS.defaults(), SETTINGS.failurePolicy(), cachedKeysMax, new Counters());
        this.task = new DrivenTask(new TaskId(0, 0), List.of(INPUT), log, blueprint, this);
        task.open();
    }

    @Override
    public boolean isAtLeastOnce() {
        return true;
    }

    @Override
    public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {
        unacknowledged
                .computeIfAbsent(topic, first -> new ArrayList<>())
                .add(() -> log.append(new TopicPartition(topic, 0), key, value, timestampMs, null));
    }

    void process(String key, String value, long timestampMs) {
        log.append(INPUT, Utils.utf8(key), Utils.utf8(value), timestampMs, null);
        task.step(0, InputLag.NONE);
    }

    /** Commits and sometimes writes checkpoints, or crashes on the way and returns false. */
    boolean tryCommit() {
        try {
            task.task().flush();
            orderedCommit().run(this::awaitDelivery, () -> {
                maybeCrash();
                task.commit();
            });
            if (random.nextInt(4) == 0) {
                task.tables.checkpoint(0, true);
            }
            return true;
        } catch (Crash crash) {
            unacknowledged
                    .values()
                    .forEach(records -> records.subList(0, random.nextInt(records.size() + 1))
                            .forEach(Runnable::run));
            unacknowledged.clear();
            task.close();
            task.open();
            return false;
        }
    }

    OrderedCommit orderedCommit() {
        return new OrderedCommit(List.of(task.task()));
    }

    void endInput() {
        do {
            task.step(0, InputLag.NONE);
            task.task().closeWindows(Map.of(INPUT, CaughtUpTimes.END), 0, () -> false);
        } while (!tryCommit());
    }

    List<TestRecord<String, String>> read(String topic) {
        return log.of(topic).stream()
                .map(record -> new TestRecord<>(
                        Utils.utf8(record.key()),
                        record.value() == null ? null : Utils.utf8(record.value()),
                        record.timestamp()))
                .toList();
    }

    private void awaitDelivery() {
        maybeCrash();
        unacknowledged.values().forEach(records -> records.forEach(Runnable::run));
        unacknowledged.clear();
    }

    private void maybeCrash() {
        if (random.nextInt(100) < crashPercent) {
            throw new Crash();
        }
    }
}
