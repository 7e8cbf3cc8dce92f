package dev.millrace.connector.csv;

import dev.millrace.connector.csv.sink.CsvSinkFormat;
import dev.millrace.connector.csv.sink.CsvSinkSettings;
import dev.millrace.connector.csv.sink.CsvSinkTask;
import dev.millrace.connector.storage.sink.FileSinkConnector;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.verify.FileTarget;
import dev.millrace.connector.storage.store.local.FileOpener;
import dev.millrace.rows.connect.verify.SinkTarget;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Writes records to CSV files, each record once. */
public final class CsvSinkConnector extends FileSinkConnector {

    @Override
    public Class<? extends Task> taskClass() {
        return CsvSinkTask.class;
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        var format = new CsvSinkFormat(settings, FileOpener.DISK, repeatedWarning -> {});
        return new FileTarget(format, new CsvDecoder(format));
    }

    @Override
    public ConfigDef config() {
        return CsvSinkSettings.DEFINITION;
    }

    @Override
    protected SinkFormat format(Map<String, String> settings) {
        return new CsvSinkFormat(settings, FileOpener.DISK);
    }
}
