package dev.millrace.connect.task.error;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.transforms.Transformation;

/** Fails with a retriable error. */
public final class FailTransiently<R extends ConnectRecord<R>> implements Transformation<R> {

    @Override
    public R apply(R record) {
        throw new RetriableException("busy");
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
