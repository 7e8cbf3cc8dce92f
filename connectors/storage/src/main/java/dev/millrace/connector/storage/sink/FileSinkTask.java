package dev.millrace.connector.storage.sink;

import dev.millrace.rows.contract.TableSinkTask;
import dev.millrace.rows.contract.TableWriter;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Writes records to the files of one format. */
public abstract class FileSinkTask extends TableSinkTask {

    private final LongSupplier clockMs;

    protected FileSinkTask() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    protected FileSinkTask(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Reads the settings of the format. */
    protected abstract SinkFormat format(Map<String, String> settings);

    @Override
    protected TableWriter openWriter(Map<String, String> settings) {
        return new FileTableWriter(format(settings), context, clockMs);
    }
}
