package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retires the rows of a topic's records in the target of a sink, or removes them if it can't replace them later. Other rows stay. One thread, which has the plugin's class loader until the close. */
public final class OldRows implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OldRows.class);
    private static final int RECORDS_PER_LINE = 100_000;

    /** The number of records among which one should name the table. */
    private static final int SAMPLES_MAX = 1_000;

    /** See {@link OperationContext#progress}. */
    public interface Progress {
        void show(String line) throws InterruptedException;
    }

    private final ConnectWorker worker;
    private final String name;
    private final OpenSink sink;
    private final SinkTarget target;
    private final BoundedReader reader;
    private final ContextClassLoader loader;
    private final Set<String> warnings;

    /** By table, whether its rows may go. */
    private final Map<String, Boolean> tables = new HashMap<>();

    private final Set<String> keyless = new TreeSet<>();

    /** The topics whose old rows can't all be found or removed. */
    private final Set<String> inDoubt = new TreeSet<>();

    /** By topic. */
    private final Map<String, SinkTarget.Archive> archives = new HashMap<>();

    private @Nullable TargetRepair repair;
    private @Nullable Retirement retirement;
    private @Nullable SinkRecord last;

    private OldRows(ConnectWorker worker, String name, OpenSink sink, Set<String> warnings) {
        this.worker = worker;
        this.name = name;
        this.sink = sink;
        this.target = sink.target();
        this.warnings = warnings;
        this.reader = sink.newReader();
        this.loader = sink.enter();
    }

    /** Returns null for a sink whose plugin can't change its target. */
    static @Nullable OldRows open(ConnectWorker worker, String name, Map<String, String> config, Set<String> warnings) {
        return OpenSink.of(worker.worker(), name, config)
                .map(sink -> new OldRows(worker, name, sink, warnings))
                .orElse(null);
    }

    /**
     * Changes nothing.
     *
     * @param staying the sink's topics that don't begin again; null if no rows may move to an archive
     * @throws PipelineException when rows would stay that the next ones don't replace
     */
    void check(String topic, @Nullable Collection<String> staying) {
        if (target.hasRetiredAll(topic)) {
            return;
        }
        SinkRecord sample = sample(topic);
        if (sample != null && target.ownsTables()) {
            return;
        }
        TargetRow row = sample == null || sample.value() == null ? null : rowOf(sample);
        if (row != null) {
            mayGo(row);
        }
        if (reader.hasLostRecords(topic)) {
            String cause = "topic " + topic + " has lost its first records, so ";
            if (sample == null) {
                warnings.add(cause + "their rows stay in the target of " + name + ", and double unless they have keys");
                return;
            }
            String table = target.table(sample);
            TargetRow found = anyRow(table);
            if (found != null && (found.effect() == TargetRow.Effect.ADDS || target.needsTopics())) {
                SinkTarget.Archive archive = target.archiveOf(table, topic)
                        .filter(any -> staying != null
                                && staying.stream()
                                        .map(this::place)
                                        .noneMatch(other -> other.isEmpty() || other.equals(table)))
                        .orElseThrow(() -> doubling(cause + "its rows are not known", table));
                archives.put(topic, archive);
                warnings.add(cause + "their rows, and any of yours, move from " + table + " to " + archive.name()
                        + ": drop that table when you don't need it");
            } else if (found != null) {
                warnings.add(cause + table + " may keep outdated rows: millrace verify finds them");
            }
        }
    }

    private @Nullable TargetRow anyRow(String table) {
        var found = new AtomicReference<TargetRow>();
        target.read(table, found::set);
        return found.get();
    }

    /** Returns the place of a topic's rows, for a comparison with that of another config. */
    String place(String topic) {
        SinkRecord sample = sample(topic);
        return sample == null ? "" : target.table(sample);
    }

    /** Returns the first record with a row, or else a tombstone; null if the sink gets neither. */
    private @Nullable SinkRecord sample(String topic) {
        List<SinkRecord> found = new ArrayList<>();
        int[] seen = {0};
        reader.read(topic, record -> {
            Optional.ofNullable(delivered(record))
                    .filter(each -> each.value() != null || TableDescription.isAllOf(each))
                    .ifPresent(found::add);
            return found.isEmpty() && ++seen[0] < SAMPLES_MAX;
        });
        return found.isEmpty() ? delivered(new ConsumerRecord<>(topic, 0, 0, null, null)) : found.get(0);
    }

    /** Removes the rows of {@linkplain #check checked} topics. The sink's tasks are stopped. */
    void remove(Collection<String> topics, Progress progress) throws InterruptedException {
        Map<String, String> config = worker.config(name);
        Map<TopicPartition, Long> committed = worker.worker().cluster().committed(Clients.sinkGroup(name, config));
        for (String topic : topics) {
            if (!target.ownsTables() && reader.hasLostRecords(topic)) {
                inDoubt.add(topic);
            }
            if (!target.hasRetiredAll(topic)) {
                remove(topic, committed, progress);
            }
        }
        if (target.ownsTables()) {
            tables.keySet().forEach(target::drop);
            topics.stream().filter(topic -> !target.isReplacing(topic)).forEach(this::warnOfGap);
        }
        keyless.stream()
                .filter(target::hasUnretiredRows)
                .forEach(
                        table -> warnings.add(
                                table
                                        + " has no key, and keeps rows that equal no old record: a row that was changed there arrives a second time, and millrace verify finds it"));
    }

    private void remove(String topic, Map<TopicPartition, Long> committed, Progress progress)
            throws InterruptedException {
        SinkRecord sample = target.ownsTables() ? sample(topic) : null;
        if (sample != null) {
            tables.put(target.table(sample), true);
        }
        Retirement list = target.retire(topic);
        retirement = list;
        for (TopicPartition partition : reader.partitions(topic)) {
            remove(partition, committed.getOrDefault(partition, 0L), progress);
        }
        finish();
        SinkTarget.Archive archive = archives.get(topic);
        if (archive != null) {
            archive.move().run();
        }
        if (list != null) {
            if (archive != null) {
                target.read(place(topic), list::add);
            }
            list.finish();
        }
    }

    /** Returns the removed topics whose tables may keep outdated rows. */
    Set<String> inDoubt() {
        return inDoubt;
    }

    /** Returns whether the target still shows the old rows of one of these topics. */
    boolean isReplacing(Collection<String> topics) {
        return topics.stream().anyMatch(target::isReplacing);
    }

    private void remove(TopicPartition partition, long unreadFrom, Progress progress) throws InterruptedException {
        List<TopicPartition> one = List.of(partition);
        long end = Objects.requireNonNull(reader.ends(one).get(partition));
        for (long next = reader.starts(one).getOrDefault(partition, 0L); next < end; ) {
            progress.show(
                    "finding the old rows of " + partition.topic() + " in " + name + ": " + 100 * next / end + "%");
            long[] stop = {end};
            int[] seen = {0};
            reader.read(partition, next, record -> {
                if (seen[0]++ == RECORDS_PER_LINE) {
                    stop[0] = record.offset();
                    return false;
                }
                // The row of an unread tombstone is still there, and compaction may have taken its record.
                if (record.value() != null || record.offset() >= unreadFrom) {
                    Optional.ofNullable(delivered(record)).ifPresent(this::remove);
                }
                return true;
            });
            next = stop[0];
        }
    }

    private void remove(SinkRecord record) {
        if (target.ownsTables()) {
            tables.put(target.table(record), true);
            return;
        }
        if (record.value() != null) {
            // A target finds rows by the key and the columns that it has expected last.
            if (last != null
                    && !(Objects.equals(last.keySchema(), record.keySchema())
                            && Objects.equals(last.valueSchema(), record.valueSchema()))) {
                finish();
            }
            last = record;
        }
        TargetRow row = rowOf(record);
        if (row != null && mayGo(row)) {
            if (retirement != null) {
                retirement.add(row);
            } else {
                if (repair == null) {
                    warnOfGap(record.originalTopic());
                    repair = target.repair();
                }
                repair.remove(row);
            }
            if (row.effect() == TargetRow.Effect.ADDS) {
                keyless.add(row.layout().table());
            }
        } else if (row != null) {
            inDoubt.add(record.originalTopic());
        }
    }

    private void warnOfGap(String topic) {
        warnings.add(name + " can't keep the old rows of " + topic
                + " meanwhile, so its target lacks rows until it has caught up");
    }

    private boolean mayGo(TargetRow row) {
        return tables.computeIfAbsent(row.layout().table(), table -> {
            String reason = target.reasonToKeep(row);
            if (reason != null && row.effect() == TargetRow.Effect.ADDS) {
                throw doubling(reason, table);
            }
            if (reason != null) {
                warnings.add(reason + ", so its rows are only replaced: millrace verify finds outdated ones");
            }
            return reason == null;
        });
    }

    private PipelineException doubling(String cause, String table) {
        return new PipelineException(Code.MISSING_KEY.of(
                "{}, and rows without a key would double: pause {}, empty {}, and repeat the command",
                cause,
                name,
                table));
    }

    private void finish() {
        try (TargetRepair ending = repair) {
            repair = null;
            List<String> refusals = ending == null ? List.of() : ending.finish();
            if (!refusals.isEmpty()) {
                throw new ConnectException("the target of " + name + " keeps old rows: " + refusals.get(0));
            }
        }
    }

    private @Nullable SinkRecord delivered(ConsumerRecord<byte[], byte[]> record) {
        try {
            return sink.delivered(record);
        } catch (DataException e) {
            LOG.debug("A bad record has no row: topic={} offset={}", record.topic(), record.offset());
            if (record.value() != null) {
                warnings.add(name + " can't convert some old records of " + record.topic()
                        + ": if it has written their rows with other settings, these stay");
            }
            return null;
        }
    }

    private @Nullable TargetRow rowOf(SinkRecord record) {
        try {
            return target.expect(record);
        } catch (DataException e) {
            LOG.debug(
                    "A refused record has no row: topic={} offset={}",
                    record.originalTopic(),
                    record.originalKafkaOffset());
            return null;
        }
    }

    @Override
    public void close() {
        try (loader;
                sink;
                TargetRepair ignored = repair) {
            reader.close();
        }
    }
}
