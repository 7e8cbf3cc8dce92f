package dev.millrace.operations.records.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class ScanTest {

    private static final byte MATCHES = 1;
    private static final byte FAILS = 2;

    private static final Predicate<ConsumerRecord<byte[], byte[]>> FILTER = record -> {
        if (record.value()[0] == FAILS) {
            throw new DataException("no such field");
        }
        return record.value()[0] == MATCHES;
    };

    @Test
    void returns_each_match_once_in_the_order_of_time_and_counts_each_failure_once() {
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + 60; seed++) {
            var random = new Random(seed);
            int partitions = 1 + random.nextInt(random.nextInt(5) == 0 ? 40 : 4);
            var log = new FakeLog(partitions, random);
            List<ConsumerRecord<byte[], byte[]>> all = fill(log, partitions, random);
            List<ConsumerRecord<byte[], byte[]>> expected = new ArrayList<>(
                    all.stream().filter(record -> record.value()[0] == MATCHES).toList());
            boolean backward = random.nextBoolean();
            if (backward) {
                Collections.reverse(expected);
            }

            var tally = new Tally();
            var found = readAll(log, backward ? new Start.Newest() : new Start.AtOffset(0), random, tally);

            assertThat(found).as("seed %d", seed).isEqualTo(expected);
            assertThat(tally.examined()).as("seed %d", seed).isEqualTo(all.size());
            assertThat(tally.failed())
                    .as("seed %d", seed)
                    .isEqualTo(all.stream()
                            .filter(record -> record.value()[0] == FAILS)
                            .count());
        }
    }

    @Test
    void reads_only_the_records_that_have_arrived_since_an_earlier_scan() {
        var log = new FakeLog(2, new Random(1));
        log.append(0, 1, new byte[] {MATCHES});
        String ends = scan(log, new Start.Newest(), 10).ends();
        var second = log.append(1, 2, new byte[] {MATCHES});
        var third = log.append(0, 3, new byte[] {MATCHES});

        assertThat(readAll(log, new Start.Since(ends, false), new Random(1), new Tally()))
                .containsExactly(second, third);
        assertThat(readAll(log, new Start.Since(ends, true), new Random(1), new Tally()))
                .containsExactly(third, second);
    }

    @Test
    void ends_a_page_of_large_records_early() {
        var log = new FakeLog(1, new Random(1));
        byte[] large = new byte[1 << 20];
        large[0] = MATCHES;
        for (int i = 0; i < 100; i++) {
            log.append(0, i, large);
        }

        assertThat(scan(log, new Start.Newest(), 100).next(100).records()).hasSizeLessThanOrEqualTo(4);
        assertThat(readAll(log, new Start.Newest(), new Random(1), new Tally())).hasSize(100);
    }

    @Test
    void refuses_a_cursor_of_another_search() {
        var log = new FakeLog(1, new Random(1));

        for (String cursor : List.of("", "x", "0:1", "7:1:0:5:1:0")) {
            assertThatThrownBy(() -> scan(log, new Start.Resume(cursor), 10))
                    .hasMessageContaining("start the search again");
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> fill(FakeLog log, int partitions, Random random) {
        int rarity = 1 + random.nextInt(random.nextBoolean() ? 2 : 200);
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        for (int time = random.nextInt(1_500); time > 0; time--) {
            int partition = Math.min(random.nextInt(partitions), random.nextInt(partitions));
            byte kind = random.nextInt(rarity) == 0 ? MATCHES : random.nextInt(9) == 0 ? FAILS : 0;
            all.add(log.append(partition, 10_000 - time, new byte[] {kind}));
            if (random.nextInt(20) == 0) {
                log.skip(partition, random.nextInt(30) == 0 ? 5_000_000_000L : random.nextInt(50));
            }
        }
        return all;
    }

    /** Goes on from the cursor after some pages, and with the same scan after the others. */
    private static List<ConsumerRecord<byte[], byte[]>> readAll(FakeLog log, Start start, Random random, Tally tally) {
        int pageSize = 1 + random.nextInt(100);
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        Scan scan = scan(log, start, pageSize);
        while (!scan.isFinished()) {
            Scan.Page page = scan.next(pageSize);
            assertThat(page.records().size()).isLessThanOrEqualTo(pageSize);
            found.addAll(page.records());
            tally.add(page.tally());
            if (!scan.isFinished() && random.nextInt(4) > 0) {
                scan = scan(log, new Start.Resume(scan.cursor()), pageSize);
            }
        }
        return found;
    }

    private static Scan scan(FakeLog log, Start start, int pageSize) {
        log.unsubscribe();
        return new Scan(
                log, new Scan.Query(FakeLog.TOPIC, null, FILTER, pageSize), start, Duration.ofMinutes(1), log::nowMs);
    }
}
