package dev.millrace.rows.contract;

import dev.millrace.rows.connect.verify.VerifiableSink;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * A sink connector whose tasks are {@link TableSinkTask}s, and whose target can be read back. It is also a {@link TableConsumer} if its
 * target may refuse a table.
 */
public interface TableSink extends VerifiableSink, PluginVersion {

    /**
     * Returns a function that gives equal Connect data for the records of one row, and null for a record that is only added. The
     * worker uses it to replay no outdated dead letter, and closes it if it is {@link AutoCloseable}.
     */
    Function<SinkRecord, @Nullable Object> recordIdentity(Map<String, String> settings);
}
