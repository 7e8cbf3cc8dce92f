package dev.millrace.cli.command;

import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.contract.TableSink;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes like {@link ThrowingSink}, and tells the worker that the first character of a value names its row. */
public final class ValueKeyedSink extends TestSink implements TableSink {

    @Override
    public Class<? extends Task> taskClass() {
        return ThrowingSink.Writer.class;
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        throw new UnsupportedOperationException("no test verifies this sink");
    }

    @Override
    public Function<SinkRecord, Object> recordIdentity(Map<String, String> settings) {
        return record -> record.value().toString().substring(0, 1);
    }
}
