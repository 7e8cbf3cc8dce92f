package dev.millrace.connector.files.end;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.end.FileSinkEnd;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.Trait;

/** Parquet files. */
public final class ParquetSinkEnd extends FileSinkEnd {

    public ParquetSinkEnd() {
        super(ParquetSourceEnd.TYPE, "dev.millrace.connector.files.ParquetSinkConnector", Trait.REAL_DATES);
    }

    @Override
    protected void configureFormat(EndDraft draft, String name, String key) {
        if (Compression.ofName(name) != Compression.NONE) {
            throw draft.error(key, "a Parquet file compresses its own pages: end its name in .parquet");
        }
    }
}
