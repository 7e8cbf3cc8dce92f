package dev.millrace.connector.iceberg.table;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.file.FileLayout;
import dev.millrace.connector.iceberg.file.NewFile;
import dev.millrace.connector.iceberg.file.TableFiles;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.DeleteSchemaUtil;
import org.roaringbitmap.RoaringBitmap;

/** Reads and writes the position delete files of a table. The positions of the current ones stay in memory, as compressed bitmaps. One thread. */
public final class PositionDeletes {

    private final TableFiles files;

    /** By the URL of a delete file, and then of a data file. */
    private final Map<String, Map<String, RoaringBitmap>> known = new HashMap<>();

    public PositionDeletes(TableFiles files) {
        this.files = files;
    }

    /** Returns a new bitmap with the deleted positions of a data file. */
    public RoaringBitmap of(DataFile data, List<DeleteFile> deleteFiles) throws IOException {
        var all = new RoaringBitmap();
        for (DeleteFile file : deleteFiles) {
            all.or(
                    file.format() == FileFormat.PUFFIN
                            ? readVector(file)
                            : read(file).getOrDefault(data.location(), new RoaringBitmap()));
        }
        return all;
    }

    private RoaringBitmap readVector(DeleteFile vector) throws IOException {
        var positions = new RoaringBitmap();
        try (FileBytes bytes = FileBytes.open(files.locate(vector.location()))) {
            PositionDeleteIndex.deserialize(
                            bytes.read(vector.contentOffset(), Math.toIntExact(vector.contentSizeInBytes())), vector)
                    .forEach(position -> positions.add(Math.toIntExact(position)));
        }
        return positions;
    }

    private Map<String, RoaringBitmap> read(DeleteFile file) throws IOException {
        Map<String, RoaringBitmap> cached = known.get(file.location());
        if (cached != null) {
            return cached;
        }
        Map<String, RoaringBitmap> positions = new HashMap<>();
        files.read(
                file,
                DeleteSchemaUtil.pathPosSchema().columns(),
                Map.of(),
                any -> true,
                (index, row) -> positions
                        .computeIfAbsent((String) requireNonNull(row[0]), first -> new RoaringBitmap())
                        .add(Math.toIntExact((Long) requireNonNull(row[1]))));
        known.put(file.location(), positions);
        return positions;
    }

    /** Writes all deleted positions of a data file, so that its readers need only one delete file. */
    DeleteFile write(LiveFile live, PartitionSpec spec, Workspace workspace) throws IOException {
        FileLayout layout = files.deleteLayout();
        try (var file = new NewFile(files, layout, workspace.newScratch())) {
            for (int position : live.deleted) {
                file.rows().write(layout.encode(new Object[] {live.data.location(), (long) position}));
            }
            NewFile.Stored stored = file.store();
            known.put(stored.url(), Map.of(live.data.location(), live.deleted));
            return FileMetadata.deleteFileBuilder(spec)
                    .ofPositionDeletes()
                    .withPath(stored.url())
                    .withFileSizeInBytes(stored.bytes())
                    .withMetrics(stored.metrics())
                    .withPartition(live.data.partition())
                    .withReferencedDataFile(live.data.location())
                    .build();
        } catch (ValueException e) {
            throw new IllegalStateException("each path and position can be written", e);
        }
    }

    /** Frees the memory for all other delete files. */
    public void retain(List<DeleteFile> needed) {
        known.keySet().retainAll(needed.stream().map(DeleteFile::location).collect(Collectors.toSet()));
    }
}
