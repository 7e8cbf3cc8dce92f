package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.CsvSourceFormat;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.storage.source.FileSourceTask;
import dev.millrace.connector.storage.source.format.SourceFormat;
import java.util.Map;

/** Reads CSV files. */
public class CsvSourceTask extends FileSourceTask {

    @Override
    protected SourceFormat format(Map<String, String> settings) {
        return new CsvSourceFormat(new CsvSourceConfig(settings));
    }
}
