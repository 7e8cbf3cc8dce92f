package dev.millrace.resolver;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.Transformation;

/** The plugin of the tests' artifacts. */
public final class Unchanged implements Transformation<SinkRecord> {

    @Override
    public SinkRecord apply(SinkRecord record) {
        return record;
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
