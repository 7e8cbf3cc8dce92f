package dev.millrace.cli.command;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.transforms.Transformation;

/** A transformation that refuses some values, and runs a test's action at others. */
public final class Gate<R extends ConnectRecord<R>> implements Transformation<R> {

    static final Set<Object> REFUSED = ConcurrentHashMap.newKeySet();
    static final Map<Object, Runnable> ACTIONS = new ConcurrentHashMap<>();

    @Override
    public R apply(R record) {
        String value = String.valueOf(record.value());
        if (REFUSED.contains(value)) {
            throw new DataException("refused");
        }
        ACTIONS.getOrDefault(value, () -> {}).run();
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
