package dev.millrace.connector.files;

import dev.millrace.connector.parquet.source.ParquetSourceFormat;
import dev.millrace.connector.storage.source.FileSourceConnector;
import dev.millrace.connector.storage.source.FileSourceTask;
import dev.millrace.connector.storage.source.format.SourceFormat;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** Reads the rows of Parquet files as records. */
public final class ParquetSourceConnector extends FileSourceConnector {

    @Override
    protected ConfigDef definition(Map<String, String> settings) {
        return ParquetSourceFormat.definition();
    }

    @Override
    protected SourceFormat format(Map<String, String> settings) {
        return new ParquetSourceFormat(settings);
    }

    @Override
    protected Class<? extends FileSourceTask> task(boolean movesFiles) {
        return movesFiles ? MovingTask.class : ReadingTask.class;
    }

    /** Reads files that stay. */
    public static class ReadingTask extends FileSourceTask {

        @Override
        protected SourceFormat format(Map<String, String> settings) {
            return new ParquetSourceFormat(settings);
        }
    }

    /** Reads files that are moved or deleted once all their records are written. */
    public static final class MovingTask extends ReadingTask {

        @Override
        public boolean wantsCommits() {
            return true;
        }
    }
}
