package dev.millrace.connector.files.confluent;

import dev.millrace.connector.storage.sink.FileSinkConnector;
import dev.millrace.connector.storage.sink.FileSinkTask;
import dev.millrace.connector.storage.sink.SinkFormat;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** The JSON Lines and Parquet sinks with the settings, defaults and file names of Confluent's S3 sink. */
public final class ConfluentS3SinkConnector extends FileSinkConnector {

    @Override
    public Class<? extends Task> taskClass() {
        return WritingTask.class;
    }

    @Override
    public ConfigDef config() {
        return SinkTranslation.DEFINITION;
    }

    @Override
    protected SinkFormat format(Map<String, String> settings) {
        return SinkTranslation.format(settings);
    }

    @Override
    protected String outputSetting() {
        return SinkTranslation.BUCKET;
    }

    public static final class WritingTask extends FileSinkTask {

        @Override
        protected SinkFormat format(Map<String, String> settings) {
            return SinkTranslation.format(settings);
        }
    }
}
