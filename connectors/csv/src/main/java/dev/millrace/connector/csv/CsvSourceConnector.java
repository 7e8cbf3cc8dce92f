package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.CsvSourceFormat;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.config.CsvSourceSettings;
import dev.millrace.connector.csv.source.row.TableStart;
import dev.millrace.connector.storage.source.FileSourceConnector;
import dev.millrace.connector.storage.source.FileSourceTask;
import dev.millrace.connector.storage.source.format.SourceFormat;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** Reads rows of CSV files as records. */
public final class CsvSourceConnector extends FileSourceConnector {

    @Override
    protected ConfigDef definition(Map<String, String> settings) {
        return CsvSourceSettings.definition(settings);
    }

    @Override
    protected SourceFormat format(Map<String, String> settings) {
        return new CsvSourceFormat(new CsvSourceConfig(settings));
    }

    @Override
    protected Class<? extends FileSourceTask> task(boolean movesFiles) {
        return movesFiles ? FileMovingTask.class : CsvSourceTask.class;
    }

    @Override
    protected void checkFormatState(Map<String, Object> formatState) {
        TableStart.ofFormatState(formatState);
    }
}
