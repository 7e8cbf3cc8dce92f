package dev.millrace.server.assembly;

import dev.millrace.testing.RegistryCalls;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Its task registers a schema at its setting {@code url} when it starts, and another when it stops. */
public final class RegisteringSink extends SinkConnector {

    static final Queue<Integer> STATUSES = new ConcurrentLinkedQueue<>();

    private Map<String, String> config = Map.of();

    @Override
    public void start(Map<String, String> settings) {
        config = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Writer.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int max) {
        return List.of(config);
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }

    public static final class Writer extends SinkTask {

        private String url = "";

        @Override
        public void start(Map<String, String> settings) {
            url = settings.getOrDefault("url", "");
            register("Start");
        }

        @Override
        public void put(Collection<SinkRecord> records) {}

        @Override
        public void stop() {
            register("Stop");
        }

        private void register(String name) {
            try {
                STATUSES.add(new RegistryCalls(url).register(name, name).statusCode());
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public String version() {
            return "1";
        }
    }
}
