package dev.millrace.connector.iceberg.table;

import dev.millrace.connector.iceberg.file.TableFiles;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.Version;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.common.utils.Utils;
import org.roaringbitmap.RoaringBitmap;

/** The periods and hashes of a data file's versions by position, while a commit changes them. They are on disk, since a backlog may change millions. */
final class Periods implements Closeable {
    /** A row has its start, its end and its hash, and then the stored start and end. */
    private static final int ROW_BYTES = 5 * Long.BYTES;

    record Place(Periods periods, int position, long storedFrom, long storedTo) {}

    final LiveFile file;
    /** The positions whose periods differ from the stored ones. */
    final RoaringBitmap edited = new RoaringBitmap();

    private final FileChannel channel;
    private final ByteBuffer row = ByteBuffer.allocate(ROW_BYTES);

    Periods(LiveFile file, Path folder) throws IOException {
        this.file = file;
        this.channel = FileChannel.open(
                Files.createTempFile(Files.createDirectories(folder), "periods", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** @param renews whether the current versions become {@link Version#UNCONFIRMED} */
    void load(TableFiles files, Columns columns, boolean renews) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
        List<NestedField> fields = Stream.of(History.FROM, History.TO, History.ROW_HASH)
                .map(columns.schema()::findField)
                .toList();
        files.read(file.data, fields, Map.of(), position -> true, (position, values) -> {
            long from = values[0] instanceof Long start ? start : 0;
            long to = values[1] instanceof Long end ? end : Version.OPEN;
            boolean isUnconfirmed = renews && to == Version.OPEN;
            if (isUnconfirmed) {
                edited.add(position);
            }
            out.writeLong(from);
            out.writeLong(isUnconfirmed ? Version.UNCONFIRMED : to);
            out.writeLong(values[2] instanceof Long hash ? hash : Version.KEYLESS);
            out.writeLong(from);
            out.writeLong(to);
        });
        out.flush();
    }

    Version<Place> get(int position) throws IOException {
        Utils.readFullyOrFail(channel, row.clear(), (long) position * ROW_BYTES, "a period");
        long from = row.flip().getLong();
        long to = row.getLong();
        long hash = row.getLong();
        return new Version<>(new Place(this, position, row.getLong(), row.getLong()), from, to, hash);
    }

    void put(Version<Place> version) {
        Place place = version.place();
        if (version.isRemoved()) {
            file.deleted.add(place.position);
            return;
        }
        if (version.from() == place.storedFrom && version.to() == place.storedTo) {
            edited.remove(place.position);
        } else {
            edited.add(place.position);
        }
        try {
            Utils.writeFully(
                    channel.position((long) place.position * ROW_BYTES),
                    row.clear().putLong(version.from()).putLong(version.to()).flip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
