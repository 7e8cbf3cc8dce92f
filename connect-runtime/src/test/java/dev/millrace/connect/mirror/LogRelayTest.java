package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.SourceEvent.Offset;
import dev.millrace.rows.contract.SourceEvent.Read;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogRelayTest {

    private static final List<String> TOPICS = List.of("t");
    private static final Map<String, String> DONE = Map.of(Mirror.PARTITION, "done");
    private static final SourceEvent READ = new Read(TOPICS, Read.Kind.WHOLE);
    private static final SourceEvent COMPARE = new SourceEvent.Compare(TOPICS);
    private static final SourceEvent COMMIT = new SourceEvent.Commit();
    private static final SourceEvent CANCEL = new SourceEvent.Cancel();
    private static final SourceEvent CHECKPOINT = new SourceEvent.Checkpoint("t", Map.of("id", 3));

    private final Topic topic = new Topic();
    private final MirrorOffsets offsets = new MirrorOffsets(Map.of());
    private final TopicOutput out = new TopicOutput(topic, offsets);
    private final Blocks file = new Blocks();
    private LogRelay relay = newRelay(true);

    /** The filter takes out the rows that end in 0. */
    private LogRelay newRelay(boolean filters) {
        topic.hashes = true;
        var conversion = new Conversion() {
            @Override
            public boolean hasTransformations() {
                return filters;
            }

            @Override
            public void addRow(SourceRecord row, Round round) {
                if (change(row).value() != null) {
                    round.add(row, change(row));
                }
            }

            @Override
            public ProducerRecord<byte[], byte[]> change(SourceRecord change) {
                return new ProducerRecord<>(
                        "t",
                        change.key().toString().getBytes(UTF_8),
                        change.value() instanceof String row && !(filters && row.endsWith("0"))
                                ? row.getBytes(UTF_8)
                                : null);
            }
        };
        return new LogRelay(
                new LogRelay.Ports(
                        new Round.Workspace(topic, new Blocks()),
                        new Round.Workspace(topic, new Blocks()),
                        new Blocks(),
                        file),
                conversion,
                offsets,
                new MirrorRecords("mirror", false, null),
                out);
    }

    private static SourceEvent change(int key, Object value) {
        return new SourceEvent.Changes(List.of(new SourceRecord(
                Mirror.LOG, Map.of(), "t", null, key, null, value == null ? null : key + "=" + value)));
    }

    private static SourceEvent row(int key, Object value) {
        return new SourceEvent.Rows(
                List.of(new SourceRecord(Map.of(), Map.of(), "t", null, key, null, key + "=" + value)));
    }

    /** Takes events, and returns the output until the relay asks for more. */
    private String take(SourceEvent... batch) {
        out.sent.clear();
        Iterator<List<SourceEvent>> polls =
                List.of(List.of(batch), List.<SourceEvent>of()).iterator();
        while (polls.hasNext()) {
            relay.step(polls::next);
        }
        return String.join(" ", out.sent);
    }

    @Test
    void a_reading_keeps_its_time_between_later_changes() {
        take(new SourceEvent.Time(1), READ, row(0, "first"));

        assertThat(take(new SourceEvent.Time(2), change(2, "b"), COMMIT, row(1, "a")))
                .isEqualTo("@2 [ 2=b ] @1 1=a");
    }

    @Test
    void a_truncation_is_in_one_group_with_the_rows_after_it() {
        assertThat(take(READ, row(1, "a"), COMPARE)).isEqualTo("1=a");

        assertThat(take(new SourceEvent.Truncate(TOPICS), change(2, "b"), COMMIT))
                .isEqualTo("[ -1 2=b ]");
    }

    @Test
    void a_table_whose_reading_was_cancelled_is_unfinished_until_the_next_one_ends() {
        take(READ, row(1, "a"), CANCEL);
        assertThat(relay.completeness(() -> TOPICS).unfinishedTopics()).containsExactly("t");

        take(READ, row(1, "a"), row(2, "b"), COMPARE, COMMIT);
        assertThat(relay.completeness(() -> TOPICS).unfinishedTopics()).isEmpty();
    }

    @Test
    void a_loaded_table_is_no_true_state_until_the_log_has_passed_it() {
        take(READ, row(1, "a"), COMPARE, COMMIT);
        assertThat(relay.completeness(() -> TOPICS).isWhole()).isFalse();

        take(new SourceEvent.Consistent());
        assertThat(relay.completeness(() -> TOPICS).isWhole()).isTrue();
    }

    @Test
    void an_outdated_table_holds_all_positions_unless_it_is_new() {
        take(new SourceEvent.Outdated(Set.copyOf(TOPICS), true), change(1, "a"), COMMIT);
        assertThat(relay.completeness(() -> TOPICS).isWhole()).isFalse();

        take(new SourceEvent.Outdated(Set.copyOf(TOPICS), false));
        assertThat(relay.completeness(() -> TOPICS).isWhole()).isTrue();
        assertThat(relay.completeness(() -> TOPICS).unfinishedTopics()).containsExactlyElementsOf(TOPICS);

        take(SourceEvent.Outdated.NONE);
        assertThat(relay.completeness(() -> TOPICS).unfinishedTopics()).isEmpty();
    }

    @Test
    void only_a_delivered_row_is_deleted_also_after_a_restart() {
        take(READ, row(1, 1), row(2, 0), row(3, 0), COMPARE);
        relay = newRelay(true);

        assertThat(take(change(1, 0), change(1, null), change(2, 10), change(3, 1), change(3, null), COMMIT))
                .isEqualTo("[ -1 3=1 -3 ]");
    }

    @Test
    void a_table_that_looks_as_before_its_logged_changes_is_compared() {
        take(READ, row(1, "a"), COMPARE);
        take(change(1, "b"), COMMIT);

        assertThat(take(READ, row(1, "a"), COMPARE)).isEqualTo("[ 1=a");
        assertThat(take(change(2, "c"), COMMIT)).isEqualTo("2=c ]");
    }

    @Test
    void progress_counts_only_for_rows_that_are_sent() {
        take(READ, row(1, "a"), new SourceEvent.Progress("t", new Offset(DONE, Map.of("id", 1))), CANCEL);

        assertThat(take(
                        row(2, "late"),
                        READ,
                        row(2, "b"),
                        new SourceEvent.Progress("t", new Offset(DONE, Map.of("id", 2))),
                        CANCEL))
                .isEmpty();
        assertThat(offsets.offset(DONE)).containsEntry("id", 1);
        assertThat(take(new Read(TOPICS, Read.Kind.RESUMED), row(2, "b"), COMPARE))
                .isEqualTo("2=b");
    }

    /** Leaves a reading that has found the rows 1 to 3, while the topic has other rows. */
    private void interruptReading() {
        take(READ, row(1, "old"), row(2, "old"), row(4, "old"), row(5, "same"), COMPARE, COMMIT);
        take(new Read(TOPICS, Read.Kind.AMID_CHANGES), row(1, "a"), row(2, "b"), row(3, "c"), CHECKPOINT);
        take(row(4, "after the checkpoint"));
    }

    private String continueReading() {
        relay = newRelay(false);
        new Checkpoints(file, offsets, out).verify();
        take(new Read(TOPICS, Read.Kind.CONTINUED), row(5, "same"));
        return take(COMPARE, COMMIT);
    }

    @Test
    void a_reading_goes_on_at_its_checkpoint_and_earlier_changes_still_win() {
        relay = newRelay(false);
        interruptReading();
        take(change(2, "newer"), change(3, null), COMMIT);

        assertThat(offsets.offset(Mirror.CHECKPOINT)).containsEntry("id", 3);
        assertThat(continueReading()).isEqualTo("[ -4 1=a ]");
        assertThat(offsets.offset(Mirror.CHECKPOINT)).isEmpty();
    }

    @Test
    void a_continued_reading_is_compared_although_its_rest_equals_the_topic() {
        relay = newRelay(false);
        take(READ, row(5, "same"), COMPARE, COMMIT);
        take(READ, row(1, "a"), CHECKPOINT);

        assertThat(continueReading()).isEqualTo("[ 1=a ]");
    }

    @Test
    void a_task_sees_no_checkpoint_whose_rows_are_damaged() {
        relay = newRelay(false);
        interruptReading();
        file.read(0)[3] ^= 1;

        new Checkpoints(file, offsets, out).verify();

        assertThat(offsets.offset(Mirror.CHECKPOINT)).isNull();
    }

    @Test
    void a_topic_that_hides_tombstones_gets_no_checkpoint() {
        interruptReading();

        assertThat(offsets.offset(Mirror.CHECKPOINT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void a_table_that_is_read_amid_changes_and_compactions_ends_equal(int seed) {
        var random = new Random(seed);
        boolean filters = seed % 2 == 0;
        relay = newRelay(filters);
        Map<Integer, Integer> table = new HashMap<>();
        Supplier<SourceEvent> changes = () -> {
            int key = random.nextInt(40);
            return change(key, table.compute(key, (same, old) -> random.nextInt(3) == 0 ? null : random.nextInt(5)));
        };
        for (int day = 0; day < 50; day++) {
            Stream.generate(changes).limit(random.nextInt(40)).forEach(untold -> {});
            take(new Read(TOPICS, Read.Kind.AMID_CHANGES));
            for (int key = 0; key < 40; key++) {
                Integer read = table.get(key);
                if (random.nextInt(5) == 0) {
                    take(changes.get(), COMMIT);
                }
                if (read != null) {
                    take(row(key, read));
                }
            }
            take(new SourceEvent.CompareAside(TOPICS, new Offset(DONE, Map.of("day", day))));
            while (!Map.of("day", day).equals(offsets.offset(DONE))) {
                take(changes.get(), COMMIT);
                topic.log.retainAll(topic.lastOfEachKey());
            }

            assertThat(topic.lastOfEachKey())
                    .filteredOn(record -> record.value() != null)
                    .map(record -> new String(record.value(), UTF_8))
                    .as("day %d", day)
                    .containsExactlyInAnyOrderElementsOf(table.entrySet().stream()
                            .filter(row -> !filters || row.getValue() != 0)
                            .map(Object::toString)
                            .toList());
        }
    }

    @Test
    void the_file_of_hashes_is_a_set() {
        var file = new HashFile(new Blocks());
        Set<Long> expected = new HashSet<>();
        var random = new Random(1);
        long[] hashes = random.longs(80_000).map(hash -> hash | 1).toArray();
        for (int i = 0; i < 200_000; i++) {
            long hash = hashes[random.nextInt(hashes.length)];
            if (random.nextInt(3) == 0) {
                assertThat(file.remove(hash)).isEqualTo(expected.remove(hash));
            } else {
                file.add(hash);
                expected.add(hash);
            }
        }
    }

    @Test
    void a_tombstone_of_a_row_that_the_source_has_filtered_out_is_kept_back() {
        relay = newRelay(false);
        take(new SourceEvent.Filtered(Set.of("t")), READ, row(1, "a"), COMPARE, COMMIT);

        assertThat(take(change(1, null), change(2, null), COMMIT)).isEqualTo("[ -1 ]");
    }

    @Test
    void the_keys_of_a_later_range_are_known_to_a_filter() {
        take(READ, row(1, "a"), CANCEL);
        take(change(1, "b"), COMMIT);
        take(new Read(TOPICS, Read.Kind.RESUMED), row(2, "a"), CANCEL);

        assertThat(take(change(2, null), COMMIT)).isEqualTo("[ -2 ]");
        assertThat(relay.completeness(() -> TOPICS).unfinishedTopics()).containsExactly("t");
    }
}
