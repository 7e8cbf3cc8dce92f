package dev.millrace.connector.iceberg.table;

import dev.millrace.connector.iceberg.type.Columns;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.util.ContentFileUtil;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** A data file with its deleted rows, while a commit is prepared. */
final class LiveFile {

    final DataFile data;
    final List<DeleteFile> deleteFiles;

    /** The positions that the delete files name, and those that the commit adds. */
    final RoaringBitmap deleted;

    /** The columns of a file that the commit adds; null for a committed file. */
    final @Nullable Columns addedWith;

    private final long committedDeletes;

    LiveFile(DataFile data, List<DeleteFile> deleteFiles, RoaringBitmap deleted, @Nullable Columns addedWith) {
        this.data = data;
        this.deleteFiles = deleteFiles;
        this.deleted = deleted;
        this.addedWith = addedWith;
        this.committedDeletes = deleted.getLongCardinality();
    }

    long rows() {
        return data.recordCount() - deleted.getLongCardinality();
    }

    boolean hasNewDeletes() {
        return deleted.getLongCardinality() > committedDeletes;
    }

    void deleteAll() {
        deleted.add(0L, data.recordCount());
    }

    /** Another engine's delete file may also cover other data files, and must then stay. */
    Stream<DeleteFile> ownDeleteFiles() {
        return deleteFiles.stream().filter(ContentFileUtil::isFileScoped);
    }
}
