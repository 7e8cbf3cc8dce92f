package dev.millrace.cli.command;

import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes like {@link ThrowingSink}, and tells the worker that the first character of a value names its row. */
public final class ValueKeyedSink extends TestSink {

    @Override
    public Class<? extends Task> taskClass() {
        return ThrowingSink.Writer.class;
    }

    public Function<SinkRecord, Object> recordIdentity(Map<String, String> settings) {
        return record -> record.value().toString().substring(0, 1);
    }
}
