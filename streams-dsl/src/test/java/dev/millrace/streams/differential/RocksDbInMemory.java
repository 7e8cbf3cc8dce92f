package dev.millrace.streams.differential;

import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.Env;
import org.rocksdb.Options;
import org.rocksdb.RocksMemEnv;

/** Keeps the files of Kafka Streams' default stores in memory. On a disk, each store and segment takes several syncs to open. */
final class RocksDbInMemory implements AutoCloseable {

    private static final String FILE_SYSTEM = "rocksdb.file.system";

    private final Env fileSystem = new RocksMemEnv(Env.getDefault());

    /** Returns the settings for one test driver, which must be closed first. */
    Map<String, Object> settings() {
        return Map.of(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, Setter.class, FILE_SYSTEM, fileSystem);
    }

    @Override
    public void close() {
        fileSystem.close();
    }

    public static final class Setter implements RocksDBConfigSetter {

        @Override
        public void setConfig(String storeName, Options options, Map<String, Object> settings) {
            options.setEnv((Env) settings.get(FILE_SYSTEM));
        }

        @Override
        public void close(String storeName, Options options) {}
    }
}
