package dev.millrace.connector.storage.sink;

import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TableWriter;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records to files. The worker commits the offsets of finished files only; after a crash, the manifests of the
 * partitions tell where to go on.
 */
final class FileTableWriter implements TableWriter {

    private static final Logger LOG = LoggerFactory.getLogger(FileTableWriter.class);

    private static final long OUTAGE_PAUSE_MS = 5_000;
    private static final long PROBE_INTERVAL_MS = 5_000;

    private final SinkTaskContext context;
    private final TableSinkContext worker;
    private final TaskParts parts;
    private final LongSupplier clockMs;
    private final Map<TopicPartition, PartitionOutput> partitions = new HashMap<>();
    private long probedMs;

    /** @throws ConnectException in one line, when the folder can't be used */
    FileTableWriter(SinkFormat format, SinkTaskContext context, LongSupplier clockMs) {
        this.context = context;
        this.worker = TableSinkContext.of(context);
        this.clockMs = clockMs;
        SinkConfig config = format.config();
        if (format.takesBatches()
                && !config.fileName().dependsOnRecord()
                && config.recordColumns().isWholeValue()) {
            worker.preferBatches();
        }
        probedMs = clockMs.getAsLong();
        var memory = new MemoryLimit(format.writerBytes()
                + config.compression().writerBytes()
                + config.output().stagingBytes());
        parts = new TaskParts(format, UUID.randomUUID().toString(), context.errantRecordReporter(), memory, clockMs);
        try {
            config.output().create();
        } catch (IOException e) {
            config.close();
            throw report(e);
        }
    }

    private ConnectException report(IOException failure) {
        return parts.format().config().output().explain(failure);
    }

    @Override
    public Map<TopicPartition, Long> prepare(Collection<TopicPartition> assigned) {

        Map<String, String> topicIds = worker.topicIdsOf(assigned);
        Map<TopicPartition, Long> stored = new HashMap<>();
        Set<TopicPartition> withoutManifest = new HashSet<>();
        for (TopicPartition partition : assigned) {
            String topicId = topicIds.get(partition.topic());
            PartitionOutput files = parts.format().config().isTable(partition.topic())
                    ? new TableFile(parts, partition, topicId)
                    : new PartitionFiles(parts, partition, topicId);
            long readFrom;
            try {
                readFrom = files.open();
            } catch (IOException e) {
                throw report(e);
            }
            partitions.put(partition, files);
            if (readFrom >= 0) {
                stored.put(partition, readFrom);
            }
            if (files instanceof PartitionFiles rows && rows.lackedManifest()) {
                withoutManifest.add(partition);
            }
        }
        warnOfDeletedOutput(withoutManifest);
        return stored;
    }

    /** If the folder was deleted with its manifests, only the worker knows of the earlier runs. */
    private void warnOfDeletedOutput(Set<TopicPartition> withoutManifest) {
        SinkConfig config = parts.format().config();
        if (!withoutManifest.isEmpty()
                && config.replacesFiles()
                && !worker.begun(withoutManifest).isEmpty()) {
            Code.INCOMPLETE_TARGET.warn(
                    "{} lacks the files of an earlier run, and their rows are not written again; to write all rows, {start-again}",
                    config.output().folder());
        }
    }

    /** @throws org.apache.kafka.connect.errors.RetriableException when the disk is full, or the store is unavailable */
    @Override
    public void write(Collection<SinkRecord> records) {
        try {
            boolean hasTables = partitions.values().stream().anyMatch(TableFile.class::isInstance);
            if (hasTables) {
                replaceTables();
            }
            if (!(records instanceof ColumnarSinkRecords batch && addAll(batch))) {
                addEach(List.copyOf(records), hasTables);
            }
            long waitMs = Long.MAX_VALUE;
            for (PartitionOutput files : partitions.values()) {
                waitMs = Math.min(waitMs, files.finishDue());
            }
            if (waitMs < Long.MAX_VALUE) {
                maybeProbe();
                context.timeout(waitMs); // Wakes the worker when the next file is due.
            } else {
                probedMs = clockMs.getAsLong();
            }
        } catch (IOException e) {
            context.timeout(OUTAGE_PAUSE_MS);
            throw report(e);
        }
        tellOpenFiles();
        partitions.forEach((partition, files) -> {
            if (files.takeRewind()) {
                context.offset(partition, 0);
            }
        });
    }

    private boolean addAll(ColumnarSinkRecords batch) throws IOException {
        SinkRecord first = batch.get(0);
        parts.memory().enforce(partitions.values());
        return files(first) instanceof PartitionFiles output && output.addAll(batch, first);
    }

    private void addEach(List<SinkRecord> records, boolean hasTables) throws IOException {
        if (hasTables) {
            for (SinkRecord record : records) {
                files(record).preview(record);
            }
        }
        MemoryLimit memory = parts.memory();
        SinkRecord previous = null;
        PartitionOutput output = null;
        for (SinkRecord record : records) {
            output = output != null && haveSamePartition(record, previous) ? output : files(record);
            previous = record;
            memory.enforce(partitions.values());
            memory.onTaken(output.add(record));
        }
    }

    private void tellOpenFiles() {
        OptionalLong oldestMs = partitions.values().stream()
                .filter(PartitionOutput::hasOpenRecords)
                .mapToLong(PartitionOutput::openedMs)
                .min();
        worker.figures().setGathering(() -> oldestMs.isEmpty() ? 0 : clockMs.getAsLong() - oldestMs.getAsLong());
    }

    /** Asks the worker to tell when the successors of retired files are complete. If it can't, these files go at once. */
    private void replaceTables() throws IOException {
        List<TableFile> retired = new ArrayList<>();
        for (PartitionOutput files : partitions.values()) {
            if (files instanceof TableFile table && table.isReplacing()) {
                retired.add(table);
            }
        }
        boolean isAwaited = worker.replace(
                retired.stream().map(table -> table.partition.topic()).collect(Collectors.toSet()));
        for (TableFile table : retired) {
            if (!isAwaited || worker.completed().contains(table.partition.topic())) {
                table.complete();
            }
        }
    }

    /** Open files gather their rows without the store, so its outage would show only when they are finished. */
    private void maybeProbe() throws IOException {
        if (clockMs.getAsLong() - probedMs < PROBE_INTERVAL_MS) {
            return;
        }
        SinkConfig config = parts.format().config();
        try {
            config.output().exists(config.manifestFolder());
        } catch (IOException e) {
            if (config.output().isTransient(e)) {
                throw e;
            }
            LOG.debug("The store has refused a look; finishing a file shows whether that matters", e);
        }
        probedMs = clockMs.getAsLong();
    }

    private static boolean haveSamePartition(SinkRecord record, @Nullable SinkRecord other) {
        return other != null
                && record.originalKafkaPartition().equals(other.originalKafkaPartition())
                && record.originalTopic().equals(other.originalTopic());
    }

    private PartitionOutput files(SinkRecord record) {
        TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        return Objects.requireNonNull(partitions.get(partition), "a record of a partition that is not open");
    }

    /**
     * Finishes all open files.
     *
     * @throws org.apache.kafka.connect.errors.RetriableException when the disk is full, or the store is unavailable
     */
    @Override
    public void finish() {
        try {
            for (PartitionOutput files : partitions.values()) {
                if (files instanceof TableFile table && table.hasOpenRecords()) {
                    table.complete();
                } else {
                    files.finishOpen();
                }
            }
        } catch (IOException e) {
            throw report(e);
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> commit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> committable = new HashMap<>();
        delivered.forEach((partition, offset) -> {
            PartitionOutput files = partitions.get(partition);
            if (files != null) {
                pass(files, offset.offset());
                long safe = files.committable(offset.offset());
                committable.put(partition, safe == offset.offset() ? offset : new OffsetAndMetadata(safe));
            }
        });
        tellOpenFiles();
        return committable;
    }

    private static void pass(PartitionOutput files, long delivered) {
        try {
            files.passRecordsWithoutRow(delivered);
        } catch (IOException e) {
            LOG.debug("Offset stored with the next file", e);
        }
    }

    @Override
    public void release(Collection<TopicPartition> revoked) {
        for (TopicPartition partition : revoked) {
            PartitionOutput files = partitions.remove(partition);
            if (files != null) {
                files.close();
            }
        }
    }

    @Override
    public void close() {
        release(new ArrayList<>(partitions.keySet()));
        parts.memory().close();
        parts.format().config().close();
    }
}
