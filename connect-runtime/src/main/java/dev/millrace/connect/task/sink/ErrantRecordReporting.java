package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.error.FailedRecord;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
        Future<?> report = settings.errors()
                .giveUp(new FailedRecord(
                        settings.id(), Stage.TASK_PUT, settings.task().getClass(), error, consumed, null));
        int partition = Objects.requireNonNullElse(record.originalKafkaPartition(), -1);
        settings.counters()
                .ledger()
                .of(new TopicPartition(record.originalTopic(), partition))
                .onSetAside(record.originalKafkaOffset());
        return asVoid(report);
    }

    private static Future<Void> asVoid(Future<?> report) {
        return new Future<>() {
            @Override
            public boolean cancel(boolean mayInterrupt) {
                return false; // The report is already being sent.
            }

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public boolean isDone() {
                return report.isDone();
            }

            @Override
            @SuppressWarnings("NullAway") // Void has no other value than null.
            public Void get() throws InterruptedException, ExecutionException {
                report.get();
                return null;
            }

            @Override
            @SuppressWarnings("NullAway") // Void has no other value than null.
            public Void get(long timeout, TimeUnit unit)
                    throws InterruptedException, ExecutionException, TimeoutException {
                report.get(timeout, unit);
                return null;
            }
        };
    }
}
