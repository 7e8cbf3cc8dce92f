package dev.millrace.cli.command;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.LoggerFactory;

/** A sink that discards its records, and fails where its setting {@code fail.in} says. */
public final class DeployedSink extends TestSink {

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("door.code", ConfigDef.Type.PASSWORD, "", ConfigDef.Importance.LOW, "")
                .define("batch.size", ConfigDef.Type.INT, 1, ConfigDef.Importance.LOW, "")
                .define("fail.in", ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "");
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Discard.class;
    }

    @Override
    public boolean alterOffsets(Map<String, String> config, Map<TopicPartition, Long> offsets) {
        failIn("alterOffsets", config);
        return true;
    }

    private static void failIn(String method, Map<String, String> config) {
        if (method.equals(config.get("fail.in"))) {
            throw new ConnectException("broken in " + method);
        }
    }

    /** The task. */
    public static final class Discard extends PlainTask {

        @Override
        public void start(Map<String, String> config) {
            LoggerFactory.getLogger(Discard.class).warn("The door is open: change {}", config.get("door.code"));
            failIn("start", config);
        }

        @Override
        public void put(Collection<SinkRecord> records) {}
    }
}
