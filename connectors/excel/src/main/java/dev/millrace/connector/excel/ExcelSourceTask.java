package dev.millrace.connector.excel;

import dev.millrace.connector.excel.config.ExcelConfig;
import dev.millrace.connector.excel.source.WorkbookReader;
import dev.millrace.connector.support.ReadAheadTask;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the sheets of a workbook. */
public final class ExcelSourceTask extends ReadAheadTask {

    private static final int BATCHES_AHEAD = 2;

    private volatile @Nullable WorkbookReader reader;

    public ExcelSourceTask() {
        super(BATCHES_AHEAD);
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new ExcelConfig(settings);
        Mirror.compares(settings, mirrorCluster()); // Refuses a mirror on another worker.
        var started = new WorkbookReader(config, context.offsetStorageReader(), queue);
        reader = started;
        queue.start("excel-source", started);
    }

    @Override
    public List<String> topics() {
        WorkbookReader started = reader;
        return started == null ? List.of() : started.topics();
    }
}
