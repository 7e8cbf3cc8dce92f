package dev.millrace.connector.csv.sink;

import dev.millrace.connector.storage.sink.FileSinkTask;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.store.local.FileOpener;
import java.util.Map;
import java.util.function.LongSupplier;

/** Writes CSV files. */
public final class CsvSinkTask extends FileSinkTask {

    private final FileOpener opener;

    public CsvSinkTask() {
        this.opener = FileOpener.DISK;
    }

    CsvSinkTask(LongSupplier clockMs, FileOpener opener) {
        super(clockMs);
        this.opener = opener;
    }

    @Override
    protected SinkFormat format(Map<String, String> settings) {
        return new CsvSinkFormat(settings, opener);
    }
}
