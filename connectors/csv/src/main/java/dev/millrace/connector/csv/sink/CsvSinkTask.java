package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.values.TopicIds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records to CSV files. The worker commits the offsets of finished files only; after a crash, the manifests of the
 * partitions tell where to go on.
 */
public final class CsvSinkTask extends SinkTask {

    private static final Logger LOG = LoggerFactory.getLogger(CsvSinkTask.class);

    private static final long FULL_DISK_PAUSE_MS = 5_000;

    private final LongSupplier clockMs;
    private final FileCreator.Opener opener;
    private final String owner = UUID.randomUUID().toString();
    private final Map<TopicPartition, PartitionOutput> partitions = new HashMap<>();
    private final MemoryLimit memory = new MemoryLimit();
    private @Nullable CsvSinkConfig config;
    private @Nullable RowPrinter printer;

    public CsvSinkTask() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), FileCreator.Opener.DISK);
    }

    CsvSinkTask(LongSupplier clockMs, FileCreator.Opener opener) {
        this.clockMs = clockMs;
        this.opener = opener;
    }

    @Override
    public String version() {
        return Objects.requireNonNullElse(CsvSinkTask.class.getPackage().getImplementationVersion(), "dev");
    }

    /** @throws ConnectException in one line, when the folder can't be used */
    @Override
    public void start(Map<String, String> settings) {
        CsvSinkConfig started = new CsvSinkConfig(settings);
        try {
            Folders.create(started.output());
        } catch (IOException e) {
            throw DiskProblem.explain(e, started.output());
        }
        config = started;
        printer = new RowPrinter(started.rowFormat(), LOG::warn);
    }

    @Override
    public void open(Collection<TopicPartition> assigned) {
        CsvSinkConfig started = Objects.requireNonNull(config, "the task is not started");
        RefusedRecords refused = new RefusedRecords(context.errantRecordReporter());
        RowPrinter rows = Objects.requireNonNull(printer);
        Map<String, String> topicIds = TopicIds.of(assigned, context);
        for (TopicPartition partition : assigned) {
            PartitionOutput files = started.isTable(partition.topic())
                    ? new TableFile(started, partition, owner, refused, rows, clockMs, opener)
                    : new PartitionFiles(started, partition, owner, refused, rows, clockMs, opener);
            long readFrom;
            try {
                readFrom = files.open(topicIds.get(partition.topic()));
            } catch (IOException e) {
                throw DiskProblem.explain(e, started.output());
            }
            partitions.put(partition, files);
            if (readFrom >= 0) {
                context.offset(partition, readFrom);
            }
        }
    }

    /** @throws org.apache.kafka.connect.errors.RetriableException when the disk is full */
    @Override
    public void put(Collection<SinkRecord> records) {
        try {
            for (SinkRecord record : records) {
                memory.enforce(partitions.values());
                memory.onTaken(files(record).add(record));
            }
            long waitMs = Long.MAX_VALUE;
            for (PartitionOutput files : partitions.values()) {
                waitMs = Math.min(waitMs, files.finishDue());
            }
            if (waitMs < Long.MAX_VALUE) {
                context.timeout(waitMs); // Wakes the worker when the next file is due.
            }
        } catch (IOException e) {
            context.timeout(FULL_DISK_PAUSE_MS);
            throw DiskProblem.explain(e, Objects.requireNonNull(config).output());
        }
    }

    private PartitionOutput files(SinkRecord record) {
        TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        return Objects.requireNonNull(partitions.get(partition), "a record of a partition that is not open");
    }

    /**
     * Finishes all open files. Millrace calls it at the end of a finite input; a commit calls {@link #preCommit} alone.
     *
     * @throws org.apache.kafka.connect.errors.RetriableException when the disk is full
     */
    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> delivered) {
        try {
            for (PartitionOutput files : partitions.values()) {
                files.finishOpen();
            }
        } catch (IOException e) {
            throw DiskProblem.explain(e, Objects.requireNonNull(config).output());
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> committable = new HashMap<>();
        delivered.forEach((partition, offset) -> {
            PartitionOutput files = partitions.get(partition);
            if (files != null) {
                pass(files, offset.offset());
                long safe = files.committable(offset.offset());
                committable.put(partition, safe == offset.offset() ? offset : new OffsetAndMetadata(safe));
            }
        });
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
    public void close(Collection<TopicPartition> revoked) {
        for (TopicPartition partition : revoked) {
            PartitionOutput files = partitions.remove(partition);
            if (files != null) {
                files.close();
            }
        }
    }

    @Override
    public void stop() {
        close(new ArrayList<>(partitions.keySet()));
    }
}
