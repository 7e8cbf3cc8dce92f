package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.error.FailedRecord;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;

/** Lets a sink task report single records as failed (KIP-610). They are handled like conversion errors. */
final class ErrantRecordReporting implements ErrantRecordReporter {

    private final SinkTaskSettings settings;
    private final Converters converters;

    ErrantRecordReporting(SinkTaskSettings settings, Converters converters) {
        this.settings = settings;
        this.converters = converters;
    }

    @Override
    public Future<Void> report(SinkRecord record, Throwable error) {
        var consumed = record instanceof ConsumedRecord known ? known.consumed() : converters.asConsumed(record);
        CompletableFuture<Void> report = settings.errors()
                .giveUp(new FailedRecord(
                        settings.id(), Stage.TASK_PUT, settings.task().getClass(), error, consumed, null));
        int partition = Objects.requireNonNullElse(record.originalKafkaPartition(), -1);
        settings.counters()
                .ledger()
                .of(new TopicPartition(record.originalTopic(), partition))
                .onSetAside(record.originalKafkaOffset());
        // The connector gets a copy, so that it can't cancel or complete the report that the task awaits before a
        // commit.
        return report.copy();
    }
}
