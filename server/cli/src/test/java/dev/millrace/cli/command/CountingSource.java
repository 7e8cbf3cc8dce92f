package dev.millrace.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;

/** Writes the numbers from 1 to {@code count} once to each topic in {@code to}, padded to {@code width}. With {@code keyed}, they are the keys too. */
public final class CountingSource extends TestSource {

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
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

    public static final class Reader extends BatchTask {

        @Override
        public void start(Map<String, String> settings) {
            String padding = " ".repeat(Integer.parseInt(settings.getOrDefault("width", "0")));
            boolean keyed = Boolean.parseBoolean(settings.get("keyed"));
            for (String topic : settings.get("to").split(",")) {
                Map<String, String> partition = Map.of("table", topic);
                List<SourceRecord> batch = new ArrayList<>();
                Map<String, Object> offset = context.offsetStorageReader().offset(partition);
                int first = offset == null ? 1 : ((Number) offset.get("row")).intValue() + 1;
                for (int row = first; row <= Integer.parseInt(settings.get("count")); row++) {
                    batch.add(new SourceRecord(
                            partition,
                            Map.of("row", row),
                            topic,
                            keyed ? Schema.STRING_SCHEMA : null,
                            keyed ? "" + row : null,
                            Schema.STRING_SCHEMA,
                            row + padding));
                }
                if (offset == null || !batch.isEmpty()) {
                    batches.add(batch);
                }
            }
        }
    }
}
