package dev.millrace.connector.files;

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

/** Writes records to Parquet files, each record once. */
public final class ParquetSinkConnector extends FileSinkConnector {

    @Override
    public Class<? extends Task> taskClass() {
        return WritingTask.class;
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        return new FileTarget(format(settings), new ParquetDecoder());
    }

    @Override
    public ConfigDef config() {
        return ParquetSinkFormat.DEFINITION;
    }

    @Override
    protected SinkFormat format(Map<String, String> settings) {
        return new ParquetSinkFormat(settings);
    }

    public static final class WritingTask extends FileSinkTask {

        @Override
        protected SinkFormat format(Map<String, String> settings) {
            return new ParquetSinkFormat(settings);
        }
    }
}
