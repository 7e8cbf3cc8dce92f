package dev.millrace.connector.files.end;

import dev.millrace.connector.parquet.source.ParquetSourceFormat;
import dev.millrace.connector.storage.end.FileSourceEnd;
import dev.millrace.connector.storage.end.FileType;
import java.util.Map;
import java.util.Set;

/** Rows of Parquet files. */
public final class ParquetSourceEnd extends FileSourceEnd {

    static final FileType TYPE = new FileType("parquet", Set.of("parquet"), ParquetSourceFormat.FILE_NAMES);

    public ParquetSourceEnd() {
        super(TYPE, "dev.millrace.connector.files.ParquetSourceConnector", Map.of());
    }
}
