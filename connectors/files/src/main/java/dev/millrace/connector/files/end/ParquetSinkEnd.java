package dev.millrace.connector.files.end;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.end.FileSinkEnd;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.Trait;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Parquet files. */
public final class ParquetSinkEnd extends FileSinkEnd {

    public ParquetSinkEnd() {
        super(ParquetSourceEnd.TYPE, "dev.millrace.connector.files.ParquetSinkConnector");
    }

    @Override
    protected void configureFormat(EndDraft draft, String name, String key) {
        if (Compression.ofName(name) != Compression.NONE) {
            throw draft.error(key, "a Parquet file compresses its own pages: end its name in .parquet");
        }
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        Set<Trait> traits = EnumSet.of(Trait.REAL_DATES);
        traits.addAll(super.traits(config));
        return traits;
    }
}
