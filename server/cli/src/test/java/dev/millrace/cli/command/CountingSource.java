package dev.millrace.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Writes the numbers from 1 to {@code count} once to each topic in {@code to}, padded to {@code width}. With {@code keyed}, they are the keys too. */
public final class CountingSource extends SourceConnector {

    private Map<String, String> config;

    @Override
    public void start(Map<String, String> settings) {
        config = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int max) {
        return List.of(config);
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("to", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "")
                .define("count", ConfigDef.Type.INT, ConfigDef.Importance.HIGH, "")
                .define("width", ConfigDef.Type.INT, 0, ConfigDef.Importance.HIGH, "")
                .define("topic", ConfigDef.Type.STRING, "", ConfigDef.Importance.HIGH, "Names a topic for the run.")
                .define("keyed", ConfigDef.Type.BOOLEAN, false, ConfigDef.Importance.HIGH, "");
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }

    public static final class Reader extends SourceTask {

        private final BlockingQueue<List<SourceRecord>> batches = new LinkedBlockingQueue<>();

        @Override
        public void start(Map<String, String> settings) {
            String padding = " ".repeat(Integer.parseInt(settings.getOrDefault("width", "0")));
            boolean keyed = Boolean.parseBoolean(settings.get("keyed"));
            for (String topic : settings.get("to").split(",")) {
                Map<String, String> partition = Map.of("table", topic);
                List<SourceRecord> batch = new ArrayList<>();
                for (int row = 1; row <= Integer.parseInt(settings.get("count")); row++) {
                    batch.add(new SourceRecord(
                            partition,
                            Map.of("row", row),
                            topic,
                            keyed ? Schema.STRING_SCHEMA : null,
                            keyed ? "" + row : null,
                            Schema.STRING_SCHEMA,
                            row + padding));
                }
                if (context.offsetStorageReader().offset(partition) == null) {
                    batches.add(batch);
                }
            }
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            return batches.poll(20, TimeUnit.MILLISECONDS);
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
