package dev.millrace.connect.task.source;

import static dev.millrace.connect.task.source.GroupedPolls.BACKLOG_RECORDS_MIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class GroupedPollsTest {

    private final SourceHarness harness = new SourceHarness(true);
    private final Queue<Runnable> alarms = new ArrayDeque<>();

    /** The source changes this one map, as some connectors do. */
    private final Map<String, Integer> offset = new HashMap<>(Map.of("line", 0));

    private Supplier<List<SourceRecord>> nextPoll;
    private long alarmMs;
    private long remaining = -1;
    private GroupedPolls grouped;
    private WorkerSourceTask workerTask;

    private class Source extends SourceTask {
        @Override
        public List<SourceRecord> poll() {
            return nextPoll.get();
        }

        @Override
        public void start(Map<String, String> props) {}

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }

    @BeforeEach
    void build() {
        harness.transform(SourceHarness.transformation(record -> {
            if (record.value().equals("bad")) {
                throw new IllegalArgumentException("odd");
            }
            return record;
        }));
        SourceTaskSettings base = harness.settings();
        var settings = SourceTaskSettings.of(base.id(), new Source(), base.errors(), base.policy(), base.counters());
        var offsetTopic = new ExactlyOnceDelivery.OffsetTopic() {
            @Override
            public String name() {
                return "offsets";
            }

            @Override
            public ProducerRecord<byte[], byte[]> record(Map<String, ?> partition, Map<String, ?> offset) {
                return new ProducerRecord<>(
                        name(), offset.get("line").toString().getBytes(StandardCharsets.UTF_8));
            }
        };
        grouped = new GroupedPolls(
                new ExactlyOnceDelivery(
                        settings,
                        harness.producer,
                        offsetTopic,
                        new TransactionBoundary.Poll(),
                        new TransactionRequests(),
                        Duration.ZERO),
                harness.clock,
                (delayMs, work) -> {
                    alarmMs = delayMs;
                    alarms.add(work);
                },
                () -> remaining);
        grouped.prepare();
        workerTask = harness.workerTask(settings, grouped);
    }

    private List<SourceRecord> records(int count, String value) {
        offset.merge("line", count, Integer::sum);
        List<SourceRecord> records = new ArrayList<>();
        while (records.size() < count) {
            records.add(new SourceRecord(ScriptedSource.PARTITION, offset, "lines", Schema.STRING_SCHEMA, value));
        }
        return records;
    }

    private void poll(Supplier<List<SourceRecord>> result) {
        nextPoll = result;
        workerTask.step(harness.clock.nowMs, false);
    }

    private void poll(int records, long durationMs) {
        poll(() -> {
            harness.clock.nowMs += durationMs;
            return records(records, "v");
        });
    }

    /** Returns the offset of each committed transaction, and checks that the last one covers the committed records. */
    private List<Integer> commits() {
        List<Integer> commits = harness.producer.history().stream()
                .filter(record -> record.topic().equals("offsets"))
                .map(record -> Integer.valueOf(new String(record.value(), StandardCharsets.UTF_8)))
                .toList();
        assertThat(harness.sentValues()).hasSize(commits.isEmpty() ? 0 : commits.get(commits.size() - 1));
        return commits;
    }

    @Test
    void commits_each_poll_of_a_trickle() {
        for (int i = 0; i < 2 * BACKLOG_RECORDS_MIN; i++) {
            poll(1, i % 10 == 0 ? 1 : 0);
        }

        assertThat(commits()).hasSize(2 * BACKLOG_RECORDS_MIN);
        assertThat(alarms).isEmpty();
    }

    @Test
    void commits_a_single_burst_at_once() {
        poll(5_000, 0);

        assertThat(commits()).containsExactly(5_000);
    }

    @Test
    void is_for_a_task_that_declares_to_want_no_commits() {
        var task = new TableSourceTask() {
            @Override
            public void start(Map<String, String> settings) {}

            @Override
            public List<SourceEvent> read() {
                return List.of();
            }

            @Override
            public boolean isCaughtUp() {
                return true;
            }

            @Override
            public boolean wantsCommits() {
                return false;
            }

            @Override
            public void commit() {}

            @Override
            public void stop() {}
        };

        assertThat(new CommitHooks(task).areUsed()).isFalse();
    }

    @Test
    void is_not_for_tasks_with_a_commit_method() {
        Source committing = new Source() {
            @Override
            public void commit() {}
        };

        assertThat(new CommitHooks(new Source()).areUsed()).isFalse();
        assertThat(new CommitHooks(committing).areUsed()).isTrue();
        assertThat(new CommitHooks(new ScriptedSource()).areUsed()).isTrue();
    }

    @Nested
    class with_a_declared_backlog {

        @BeforeEach
        void holdTwoSlowPolls() {
            remaining = 1_000_000;
            poll(1_000, 300);
            poll(1_000, 300);
            poll(1_000, 300);
        }

        @Test
        void gives_a_small_transaction_more_time() {
            assertThat(commits()).containsExactly(1_000);
            assertThat(2 * alarmMs).isEqualTo(GroupedPolls.SMALL_TRANSACTION_MS_MAX);

            poll(1_000, GroupedPolls.SMALL_TRANSACTION_MS_MAX - 300);

            assertThat(commits()).containsExactly(1_000, 4_000);
        }

        @Test
        void ends_a_large_transaction_at_the_usual_age() {
            poll(GroupedPolls.SMALL_TRANSACTION_RECORDS, 1);

            assertThat(commits()).containsExactly(1_000, 3_000 + GroupedPolls.SMALL_TRANSACTION_RECORDS);
        }

        @Test
        void commits_the_last_records_at_once() {
            remaining = 0;
            poll(10, 1);

            assertThat(commits()).containsExactly(1_000, 3_010);
        }

        @Test
        void commits_after_an_empty_poll_though_the_estimate_is_wrong() {
            poll(() -> null);

            assertThat(commits()).containsExactly(1_000, 3_000);
        }
    }

    @Nested
    class with_a_backlog {

        @BeforeEach
        void holdTwoPolls() {
            poll(1_000, 1);
            poll(100, 1);
            poll(100, 1);
        }

        @Test
        void ends_the_transaction_at_its_age() {
            assertThat(commits()).containsExactly(1_000);

            harness.clock.nowMs += GroupedPolls.TRANSACTION_MS_MAX;
            poll(100, 1);
            poll(100, 1);

            assertThat(commits()).containsExactly(1_000, 1_300);
        }

        @Test
        void waits_longer_for_a_poll_only_while_the_backlog_is_long() {
            assertThat(alarmMs).isEqualTo(GroupedPolls.ALARM_MS_MIN);

            poll(30_000, 1);
            alarms.remove().run();
            assertThat(alarmMs).isEqualTo(GroupedPolls.ALARM_MS_MAX);

            poll(() -> null);
            alarms.remove().run();
            holdTwoPolls();
            assertThat(alarmMs).isEqualTo(GroupedPolls.ALARM_MS_MIN);
        }

        @Test
        void commits_after_an_empty_poll() {
            poll(() -> null);

            assertThat(commits()).containsExactly(1_000, 1_200);
            assertThat(harness.counters.idle()).isTrue();
        }

        @Test
        void commits_after_a_poll_that_has_waited() {
            poll(1, 5);

            assertThat(commits()).containsExactly(1_000, 1_201);
        }

        @Test
        void commits_the_returned_records_while_a_poll_blocks() {
            poll(() -> {
                List<SourceRecord> notYetReturned = records(100, "v");
                alarms.remove().run();
                assertThat(commits()).containsExactly(1_000);
                alarms.remove().run();
                assertThat(commits()).containsExactly(1_000, 1_200);
                return notYetReturned;
            });
            poll(() -> null);

            assertThat(commits()).containsExactly(1_000, 1_200, 1_300);
        }

        @Test
        void never_commits_within_a_batch() {
            alarms.remove().run();
            grouped.batchBegan(harness.clock.nowMs, 2);
            grouped.drop(records(2, "v").get(0));
            alarms.remove().run();

            assertThat(commits()).containsExactly(1_000);
        }

        @Test
        void fails_the_task_when_the_alarms_commit_has_failed() {
            harness.producer.commitTransactionException = new ProducerFencedException("fenced");

            assertThatThrownBy(() -> poll(() -> {
                        alarms.remove().run();
                        alarms.remove().run();
                        return records(100, "v");
                    }))
                    .hasMessageContaining("another instance of it has started");
        }

        @Test
        void commits_before_the_connector_reads_its_offset() {
            OffsetStorageReader stored = new OffsetStorageReader() {
                @Override
                public <T> Map<String, Object> offset(Map<String, T> partition) {
                    return Map.of("commits", commits());
                }

                @Override
                public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
                    Map<String, T> partition = partitions.iterator().next();
                    return Map.of(partition, offset(partition));
                }
            };

            assertThat(grouped.committingBefore(stored).offset(ScriptedSource.PARTITION))
                    .containsEntry("commits", List.of(1_000, 1_200));
        }

        @Test
        void commits_before_a_pause() {
            workerTask.step(harness.clock.nowMs, true);

            assertThat(commits()).containsExactly(1_000, 1_200);
        }

        @Test
        void commits_the_polls_before_one_that_throws() {
            assertThatThrownBy(() -> poll(() -> {
                        throw new ConnectException("malformed row");
                    }))
                    .hasMessage("malformed row");
            workerTask.close(true);

            assertThat(commits()).containsExactly(1_000, 1_200);
        }

        @Test
        void aborts_all_its_polls_when_a_record_fails() {
            assertThatThrownBy(() -> poll(() -> records(100, "bad"))).isInstanceOf(ConnectException.class);
            workerTask.close(true);

            assertThat(commits()).containsExactly(1_000);
            assertThat(harness.producer.transactionAborted()).isTrue();
        }

        @Test
        void waits_for_the_broker_only_when_polls_bring_further_topics() {
            poll(() -> records(100, "v".repeat((int) ExactlyOnceDelivery.UNFLUSHED_BYTES_MAX / 100)));
            harness.producer.flushException = new IllegalStateException("flushed");
            poll(() -> inTopics(5));
            poll(() -> inTopics(5));

            assertThatThrownBy(() -> poll(() -> inTopics(8))).hasMessage("flushed");
        }

        private List<SourceRecord> inTopics(int count) {
            return IntStream.range(0, 100)
                    .mapToObj(i -> new SourceRecord(
                            ScriptedSource.PARTITION, offset, "t" + i % count, Schema.STRING_SCHEMA, "v"))
                    .toList();
        }

        @Test
        void waits_for_the_broker_before_it_fills_the_heap() {
            harness.producer.flushException = new IllegalStateException("flushed");
            poll(100, 1);

            assertThatThrownBy(() -> poll(() -> records(1, "v".repeat((int) ExactlyOnceDelivery.UNFLUSHED_BYTES_MAX))))
                    .hasMessage("flushed");
        }
    }
}
