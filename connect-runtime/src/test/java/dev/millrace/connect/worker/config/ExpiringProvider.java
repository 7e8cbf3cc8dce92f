package dev.millrace.connect.worker.config;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Returns "secret" for all keys, valid for the milliseconds in the path. */
public final class ExpiringProvider implements ConfigProvider {

    @Override
    public ConfigData get(String path) {
        return new ConfigData(Map.of(), Long.valueOf(path));
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return new ConfigData(keys.stream().collect(Collectors.toMap(key -> key, key -> "secret")), Long.valueOf(path));
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
