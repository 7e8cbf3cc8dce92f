package dev.millrace.streams.testing;

import dev.millrace.streams.Topology;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PartitionCounts;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopicFlow;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a topology with exactly-once semantics, while its tasks process, commit, write checkpoints and crash independently of each other. Unlike the
 * {@link TopologyDriver}, it leaves records on their way between tasks, and its caches may overflow.
 */
final class RandomSchedule {

    private static final Settings SETTINGS =
            Settings.parse(Map.of("application.id", "test", "bootstrap.servers", "none:0"));

    private final TopicLog log = new TopicLog();
    private final Map<String, Integer> partitions;
    private final List<Member> members = new ArrayList<>();
    private final Random random;
    private final TopicFlow flow;

    /** A task with the output of its open transaction. */
    private record Member(DrivenTask task, List<Runnable> uncommitted) {
        void commit() {
            while (!task.task().flush(() -> false)) {
                // Each attempt lets some calls of mapAsync end.
            }
            task.commit();
            uncommitted.forEach(Runnable::run);
            uncommitted.clear();
        }

        boolean hasInput() {
            return task.hasUnreadInput()
                    || task.task().partitions().stream()
                            .anyMatch(partition -> task.task().buffered(partition) > 0);
        }

        void crash() {
            uncommitted.clear();
            task.close();
            task.open();
        }
    }

    /**
     * Builds the tasks.
     *
     * @param inputs the number of partitions of each input topic; an output topic has one
     * @param cachedKeysMax the size of each store's cache
     */
    RandomSchedule(Topology topology, Map<String, Integer> inputs, int cachedKeysMax, Random random) {
        this.random = random;
        this.partitions = new HashMap<>(inputs);
        var topics = new InternalTopics(SETTINGS.applicationId(), topology.plan());
        this.flow = topics.inputPlan().flow();
        PartitionCounts counts = PartitionCounts.resolve(topology.plan(), inputs);
        counts.repartitionTopics().forEach((topic, count) -> partitions.put(topics.physical(topic), count));
        var blueprint =
                new TaskBlueprint(topics, SETTINGS.defaults(), SETTINGS.failurePolicy(), cachedKeysMax, new Counters());
        for (TaskId id : counts.tasks()) {
            List<TopicPartition> read = topology.plan().subTopologies().get(id.subTopology()).sourceTopics().stream()
                    .filter(topic -> id.partition() < counts.of(topic))
                    .map(topic -> new TopicPartition(topics.physical(topic), id.partition()))
                    .toList();
            var uncommitted = new ArrayList<Runnable>();
            var task = new DrivenTask(
                    id,
                    read,
                    log,
                    blueprint,
                    (topic, partition, key, value, timestampMs, headers) ->
                            uncommitted.add(() -> append(topic, partition, key, value, timestampMs)));
            task.open();
            members.add(new Member(task, uncommitted));
        }
    }

    void append(String topic, int partition, byte[] key, byte[] value, long timestampMs) {
        int chosen = partition >= 0 ? partition : log.partitionFor(topic, key, partitions.getOrDefault(topic, 1));
        log.append(new TopicPartition(topic, chosen), key, value, timestampMs, null);
    }

    /** Lets some tasks take a turn. */
    void advance() {
        for (Member member : members) {
            int action = random.nextInt(60);
            if (action < 20) {
                member.task.step(0, InputLag.NONE);
            } else if (action < 26) {
                member.commit();
            } else if (action == 26) {
                member.commit();
                member.task.tables.checkpoint(0, true);
            } else if (action == 27) {
                member.crash();
            }
        }
    }

    /** Runs until all records are processed and committed. */
    void drain() {
        do {
            advance();
            for (Member member : members) {
                member.task.step(0, InputLag.NONE);
                member.commit();
            }
        } while (members.stream().anyMatch(Member::hasInput));
    }

    /** Drains the input, and closes windows as of a time of the wall clock or {@link CaughtUpTimes#END}, a few results in each transaction. */
    void closeWindows(long asOfMs) {
        var before = new HashMap<TopicPartition, OffsetAndMetadata>();
        while (true) {
            drain();
            var committed = new HashMap<TopicPartition, OffsetAndMetadata>();
            var ends = new HashMap<TopicPartition, Long>();
            members.forEach(member -> member.task.describe(committed, ends));
            if (committed.equals(before)) {
                return;
            }
            before = committed;
            var catchUp = new CaughtUpTimes(flow);
            catchUp.onOffsets(asOfMs, committed, ends);
            members.forEach(member -> closeWindows(member, catchUp.byPartition(), asOfMs));
        }
    }

    private void closeWindows(Member member, Map<TopicPartition, Long> caughtUpMs, long asOfMs) {
        for (boolean done = false; !done; ) {
            int recordsMax = random.nextInt(8);
            done = member.task
                    .task()
                    .closeWindows(caughtUpMs, asOfMs - 1, () -> member.uncommitted.size() > recordsMax);
            if (random.nextInt(10) == 0) {
                member.crash();
                done = false;
            } else {
                member.commit();
            }
        }
    }

    List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        return log.of(topic);
    }
}
