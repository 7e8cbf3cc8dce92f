package dev.millrace.cli.command;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A source with one task, which gets the connector's config. */
public abstract class TestSource extends SourceConnector {
    private Map<String, String> config = Map.of();

    @Override
    public void start(Map<String, String> settings) {
        config = settings;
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

    /** Returns one of its batches in each poll. */
    public abstract static class BatchTask extends SourceTask {
        final BlockingQueue<List<SourceRecord>> batches = new LinkedBlockingQueue<>();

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
