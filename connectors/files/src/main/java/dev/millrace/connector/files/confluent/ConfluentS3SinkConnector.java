package dev.millrace.connector.files.confluent;

import dev.millrace.connector.files.sink.json.JsonLinesDecoder;
import dev.millrace.connector.parquet.sink.ParquetDecoder;
import dev.millrace.connector.parquet.sink.ParquetSinkFormat;
import dev.millrace.connector.storage.sink.FileSinkConnector;
import dev.millrace.connector.storage.sink.FileSinkTask;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.verify.FileTarget;
import dev.millrace.rows.connect.verify.SinkTarget;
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
    public SinkTarget openTarget(Map<String, String> settings) {
        SinkFormat format = format(settings);
        return new FileTarget(
                format, format instanceof ParquetSinkFormat ? new ParquetDecoder() : new JsonLinesDecoder());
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
