package dev.millrace.connect.whole;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class WholeTransactionsTest {

    private static final int SEEDS = 150;
    private static final int MEMORY_RECORDS = 200;
    private static final int POLL_RECORDS = 8;

    /** A partition. Null stands for a marker, or for a record that compaction has removed. */
    private static final class Log {
        final TopicPartition name;
        final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        int stable;
        int position;
        int delivered;
        boolean paused;

        Log(int index) {
            name = new TopicPartition("t" + index, index);
        }

        void add(String mirror, Object number) {
            var record = new ConsumerRecord<byte[], byte[]>(name.topic(), name.partition(), records.size(), null, null);
            if (mirror != null) {
                record.headers().add(MirrorRecords.OWNER, mirror.getBytes(UTF_8));
            }
            if (number != null) {
                record.headers().add(Mirror.TRANSACTION, number.toString().getBytes(UTF_8));
            }
            records.add(record);
        }

        int nextOffset() {
            int next = delivered;
            while (next < records.size() && records.get(next) == null) {
                next++;
            }
            return next;
        }
    }

    /** Mirror a writes partitions 0 to 3, mirror b writes 4 and 5, and other programs write 6. */
    private static final class World implements SinkBuffers.Input {
        final List<Log> logs = IntStream.range(0, 7).mapToObj(Log::new).toList();
        final SinkBuffers buffers =
                new SinkBuffers(this, new HeldMemory(MEMORY_RECORDS * 1_000), new Corrections(this::readAhead));
        final WholeTransactions whole = new WholeTransactions(buffers);
        final Set<SourceBatch> torn = new HashSet<>();
        final Random random;
        final String seed;
        long number;
        int lookUps;

        World(int seed) {
            this.seed = "seed " + seed;
            this.random = new Random(seed);
            buffers.onAssigned(logs.stream().map(log -> log.name).toList());
        }

        private long readAhead(
                TopicPartition partition, long offset, long end, Consumer<ConsumerRecord<byte[], byte[]>> records) {
            throw new AssertionError("no row is refused");
        }

        Log any() {
            return logs.get(random.nextInt(logs.size()));
        }

        void commit(String mirror, int rows) {
            number += 1 + random.nextInt(3);
            for (int i = 0; i < rows; i++) {
                Log log = logs.get(mirror.equals("a") ? random.nextInt(1 + random.nextInt(4)) : 4 + random.nextInt(2));
                log.add(mirror, number);
                if (random.nextInt(4) == 0) {
                    log.records.add(null);
                }
            }
        }

        void commitAny() {
            commit(random.nextBoolean() ? "a" : "b", 1 + random.nextInt(30));
        }

        /** One partition gets its markers, and one is read. */
        void step() {
            Log marked = any();
            marked.stable = marked.records.size();
            Log log = any();
            List<ConsumerRecord<byte[], byte[]>> polled = new ArrayList<>();
            for (int i = random.nextInt(POLL_RECORDS); i >= 0 && !log.paused && log.position < log.stable; i--) {
                polled.add(log.records.get(log.position++));
            }
            polled.removeIf(Objects::isNull);
            deliver(whole.next(
                    new ConsumerRecords<>(polled.isEmpty() ? Map.of() : Map.of(log.name, polled), Map.of())));
        }

        void deliver(ConsumerRecords<byte[], byte[]> batch) {
            Map<String, Long> highest = new HashMap<>();
            for (var record : batch) {
                Log log = logs.get(record.partition());
                check(!log.paused && record.offset() == log.nextOffset(), "each record comes once, in order");
                log.delivered = (int) record.offset() + 1;
                SourceBatch group = SourceBatch.of(record);
                if (group != null) {
                    highest.merge(group.mirror(), group.number(), Math::max);
                }
            }
            for (Log log : logs) {
                int next = log.nextOffset();
                long held = buffers.firstHeld(log.name);
                check((held < 0 ? log.position : held) <= next, "no commit passes a held record");
                SourceBatch left = next < log.records.size() ? SourceBatch.of(log.records.get(next)) : null;
                if (left != null && left.number() <= highest.getOrDefault(left.mirror(), Long.MIN_VALUE)) {
                    torn.add(left);
                }
            }
            check(heldBytes() < 2 * MEMORY_RECORDS * 1_000, "the memory is bounded");
        }

        long heldBytes() {
            return buffers.plain().stream().mapToLong(buffer -> buffer.bytes).sum();
        }

        void check(boolean holds, String rule) {
            if (!holds) {
                throw new AssertionError(seed + " breaks the rule that " + rule);
            }
        }

        void drain(int partitions) {
            for (int i = 0;
                    logs.stream().limit(partitions).anyMatch(log -> log.nextOffset() < log.records.size());
                    i++) {
                check(i < 30_000, "all records arrive");
                step();
            }
        }

        void rebalance(Log log) {
            buffers.onRevoked(List.of(log.name));
            log.position = log.delivered;
            buffers.onAssigned(List.of(log.name));
        }

        @Override
        public long position(TopicPartition partition) {
            return logs.get(partition.partition()).position;
        }

        @Override
        public void seek(TopicPartition partition, long offset) {
            logs.get(partition.partition()).position = (int) offset;
        }

        @Override
        public boolean isPaused(TopicPartition partition) {
            return logs.get(partition.partition()).paused;
        }

        @Override
        public Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions) {
            lookUps++;
            return random.nextInt(10) == 0
                    ? null
                    : logs.stream()
                            .filter(log -> partitions.contains(log.name))
                            .collect(Collectors.toMap(log -> log.name, log -> (long) log.records.size()));
        }
    }

    @Test
    void the_commit_of_a_query_with_row_ids_comes_whole_and_is_no_mirror() {
        World world = new World(1);
        Log log = world.logs.get(6);
        IntStream.range(0, 50).forEach(row -> log.add(null, 1));
        log.records.forEach(
                record -> record.headers().add(Mirror.ROW_ID, record.topic().getBytes(UTF_8)));

        for (int i = 0; i < 30_000 && log.delivered == 0; i++) {
            world.step();
        }

        assertThat(log.delivered).isEqualTo(50);
        assertThat(world.buffers.mirroredTopics()).isEmpty();
    }

    @Test
    void batches_have_whole_transactions_in_their_order_with_any_backlog() {
        for (int seed = 0; seed < SEEDS; seed++) {
            World world = new World(seed);
            IntStream.range(0, seed % 40).forEach(row -> world.logs.get(3).add("a", null));
            for (int i = 0; i < 60; i++) {
                world.commitAny();
                world.logs.get(6).add(null, null);
                IntStream.range(0, seed % 50).forEach(step -> world.step());
                if (world.random.nextInt(10) == 0) {
                    world.rebalance(world.any());
                }
            }
            world.drain(7);

            assertThat(world.torn).as(world.seed).isEmpty();
        }
    }

    @Test
    void all_records_arrive_despite_pauses_rewinds_and_numbers_in_any_order() {
        for (int seed = 0; seed < SEEDS; seed++) {
            World world = new World(seed);
            for (int i = 0; i < 60; i++) {
                Log log = world.any();
                switch (world.random.nextInt(10)) {
                    case 0 -> log.paused = !log.paused;
                    case 1 -> world.number -= 20;
                    case 2 -> log.add("a", world.random.nextInt(100));
                    case 3 -> log.add(world.random.nextBoolean() ? "b" : null, "no number");
                    case 4 -> world.rebalance(log);
                    case 5 -> {
                        log.delivered /= 2;
                        log.position = log.delivered;
                        world.buffers.onSeek(log.name);
                    }
                    default -> world.commitAny();
                }
                IntStream.range(0, seed % 20).forEach(step -> world.step());
            }
            world.logs.forEach(log -> log.paused = false);
            world.drain(7);

            assertThat(world.heldBytes()).as(world.seed).isZero();
        }
    }

    @Test
    void only_a_transaction_beyond_the_memory_goes_in_parts() {
        World world = new World(1);
        world.commit("a", MEMORY_RECORDS - 10);
        world.commit("a", 10 * MEMORY_RECORDS);
        SourceBatch large = new SourceBatch("a", world.number);
        world.commit("a", MEMORY_RECORDS - 10);

        world.drain(7);

        assertThat(world.torn).containsExactly(large);
    }

    @Test
    void a_transaction_that_goes_in_parts_has_a_warning_with_a_code() {
        List<Code> shown = new ArrayList<>();
        WarningListener.OF_THREAD.set(new WarningListener() {
            @Override
            public void onRaised(Problem warning, Logger log) {
                shown.add(warning.code());
            }

            @Override
            public void onWithdrawn(Problem warning) {
                shown.remove(warning.code());
            }
        });
        World world = new World(1);
        world.commit("a", 10 * MEMORY_RECORDS);

        world.drain(7);

        assertThat(shown).containsExactly(Code.INCOMPLETE_TARGET);
    }

    @AfterEach
    void forgetListener() {
        WarningListener.OF_THREAD.remove();
    }

    @Test
    void a_mirror_does_not_wait_for_the_backlog_of_other_topics() {
        World world = new World(1);
        IntStream.range(0, 5_000).forEach(row -> world.logs.get(6).add(null, null));
        IntStream.range(0, 500).forEach(row -> world.commit("b", 20));
        world.commit("a", 20);

        world.drain(4);

        assertThat(world.logs).allMatch(log -> log.delivered < 500);
    }

    @Test
    void a_begun_transaction_waits_for_its_rest_in_a_topic_that_has_lost_its_positions() {
        World world = new World(1);
        Log begun = world.logs.get(0);
        Log stepped = world.logs.get(1);
        IntStream.range(0, 20).forEach(row -> begun.add("a", 1));
        IntStream.range(0, 100).forEach(row -> stepped.add("a", 1));
        world.buffers.setStepped(stepped.name.topic()::equals);
        stepped.paused = true;
        while (world.buffers.firstHeld(begun.name) < 0) {
            world.step();
        }
        assertThat(begun.delivered).isZero();

        world.buffers.setStepped(topic -> false);
        stepped.paused = false;
        world.drain(2);

        assertThat(world.torn).isEmpty();
    }

    @Test
    void records_without_numbers_cost_no_request() {
        World world = new World(1);
        world.logs.forEach(log -> log.add("a", null));

        world.drain(7);

        assertThat(world.lookUps).isZero();
    }
}
