package com.example;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A source that spreads its secrets, and that exits, hangs or fails in the method that its config names. */
public final class UnrulyConnector extends SourceConnector {

    private static final Logger LOG = LoggerFactory.getLogger(UnrulyConnector.class);

    private Map<String, String> settings;

    private static void enter(String method, Map<String, String> settings) {
        if (method.equals(settings.get("exit.in"))) {
            System.exit(3);
        } else if (method.equals(settings.get("halt.in"))) {
            Runtime.getRuntime().halt(3);
        } else if (method.equals(settings.get("hang.in"))) {
            new CompletableFuture<>().join();
        } else if (method.equals(settings.get("fail.in"))) {
            throw new IllegalStateException("Refused with " + settings);
        }
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("pin", ConfigDef.Type.PASSWORD, null, ConfigDef.Importance.LOW, "A secret by type only.");
    }

    @Override
    public Config validate(Map<String, String> config) {
        enter("validate", config);
        return super.validate(config);
    }

    @Override
    public boolean alterOffsets(Map<String, String> config, Map<Map<String, ?>, Map<String, ?>> offsets) {
        enter("alterOffsets", config);
        return true;
    }

    @Override
    public void start(Map<String, String> config) {
        LOG.warn("Starting with {}", config);
        enter("start", config);
        settings = config;
    }

    @Override
    public Class<Task> taskClass() {
        return Task.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int count) {
        Map<String, String> task = new HashMap<>(settings);
        task.put("line", settings.get("pin") + " " + settings.get("url") + " " + settings.get("login"));
        return List.of(task);
    }

    @Override
    public void stop() {}

    /** Writes its secrets once to the topic of the connector's name. */
    public static final class Task extends SourceTask {

        private Map<String, String> settings;
        private boolean written;

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> config) {
            settings = config;
        }

        @Override
        public List<SourceRecord> poll() {
            enter("poll", settings);
            if (written) {
                return null;
            }
            written = true;
            return List.of(new SourceRecord(
                    Map.of(), Map.of(), settings.get("name"), Schema.STRING_SCHEMA, settings.get("line")));
        }

        @Override
        public void stop() {}
    }
}
