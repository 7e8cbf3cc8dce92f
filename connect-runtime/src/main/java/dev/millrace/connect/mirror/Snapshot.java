package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.MessageDigests;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.producer.RecordBlock;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** The rows that one reading has found for a topic, as they would be sent. They wait in a file, in blocks. */
public final class Snapshot {

    private static final int BLOCK_BYTES = 256 << 10;
    private static final int ROW_OVERHEAD_BYTES = 16;
    private static final long NO_TIMESTAMP = -1;

    private record Block(long position, int checksum) {}

    private final String topic;
    private final Scratch scratch;
    private final MessageDigest digest = MessageDigests.sha256();
    /** The digest takes a few long pieces much faster than many short ones. */
    private final ByteBuffer undigested = ByteBuffer.allocate(2 << 10);

    private final List<Block> blocks = new ArrayList<>();

    /** Combines the checksums of all blocks. */
    private long checksum;

    /** The position in the file behind the last block. */
    private long end;

    private BinaryOutput open = new BinaryOutput();
    private long openBytes;
    private boolean isEmpty = true;

    /** Most rows have the headers of the row before. */
    private @Nullable Headers lastHeaders;

    /** @param scratch may serve several snapshots */
    public Snapshot(String topic, Scratch scratch) {
        this.topic = topic;
        this.scratch = scratch;
    }

    /**
     * Returns a snapshot with the rows that were {@linkplain #save saved}. Its digest does not cover those rows, so it is made to differ from any stored digest.
     *
     * @throws ConnectException if the file lacks them
     */
    static Snapshot restore(String topic, KeptScratch file, String saved) {
        long[] startEndChecksum =
                Stream.of(saved.split(",", -1)).mapToLong(Long::parseLong).toArray();
        var snapshot = new Snapshot(topic, file);
        file.reopen(startEndChecksum[1]);
        for (long position = startEndChecksum[0]; position < startEndChecksum[1]; position = snapshot.end) {
            snapshot.addBlock(position, file.read(position));
        }
        if (snapshot.checksum != startEndChecksum[2]) {
            throw snapshot.damaged(null);
        }
        snapshot.isEmpty = false;
        snapshot.note(saved.getBytes(UTF_8));
        return snapshot;
    }

    /** Moves all rows to the file, and returns the text by which they are {@linkplain #restore restored}. No other blocks may lie between theirs. */
    String save() {
        flush();
        return (blocks.isEmpty() ? end : blocks.getFirst().position) + "," + end + "," + checksum;
    }

    public String topic() {
        return topic;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** Adds a row to the {@link #digest} only. */
    public void note(ProducerRecord<byte[], byte[]> row) {
        reserve(2 * Integer.BYTES)
                .putInt(row.key() == null ? -1 : row.key().length)
                .putInt(row.value().length);
        if (row.key() != null) {
            note(row.key());
        }
        note(MirrorRecords.content(row.value(), row.headers()));
        isEmpty = false;
    }

    /** Does the same for rows with keys. */
    void noteAll(RecordBlock rows) {
        ColumnVector keys = Objects.requireNonNull(rows.keys());
        ColumnVector values = rows.values();
        byte[] suffix = MirrorRecords.content(new byte[0], rows.record(0, null).headers());
        for (int row = 0; row < rows.size(); row++) {
            reserve(2 * Integer.BYTES).putInt(keys.length(row)).putInt(values.length(row));
            note(keys.bytes(), keys.start(row), keys.length(row));
            note(values.bytes(), values.start(row), values.length(row));
            note(suffix);
            isEmpty = false;
        }
    }

    private void note(byte[] bytes) {
        note(bytes, 0, bytes.length);
    }

    private void note(byte[] bytes, int start, int length) {
        if (reserve(length).remaining() >= length) {
            undigested.put(bytes, start, length);
        } else {
            digest.update(bytes, start, length);
        }
    }

    /** Empties the buffer into the digest, unless it has room for so many bytes. */
    private ByteBuffer reserve(int bytes) {
        if (undigested.remaining() < bytes) {
            digest.update(undigested.flip());
            undigested.clear();
        }
        return undigested;
    }

    /** Adds the columns of an empty table to the {@link #digest}. */
    void noteColumns(ProducerRecord<byte[], byte[]> definition) {
        definition.headers().headers(TableDescription.HEADER).forEach(header -> note(header.value()));
    }

    /** Returns a text that only the same rows in the same order have. Call it once. */
    public String digest() {
        digest.update(undigested.flip());
        return HexFormat.of().formatHex(digest.digest());
    }

    public void add(ProducerRecord<byte[], byte[]> row) {
        note(row);
        write(row.key());
        write(row.value());
        open.writeLong(Objects.requireNonNullElse(row.timestamp(), NO_TIMESTAMP));
        boolean hasOtherHeaders = !row.headers().equals(lastHeaders);
        open.writeBoolean(hasOtherHeaders);
        if (hasOtherHeaders) {
            for (Header header : row.headers()) {
                write(header.key().getBytes(UTF_8));
                write(header.value());
            }
            write(null);
            lastHeaders = row.headers();
        }
        openBytes += ROW_OVERHEAD_BYTES;
        if (openBytes >= BLOCK_BYTES) {
            flush();
        }
    }

    private void write(byte @Nullable [] bytes) {
        open.writeBoolean(bytes != null);
        if (bytes != null) {
            open.writeBytes(bytes);
            openBytes += bytes.length;
        }
    }

    /** Moves the rows in memory to the file. */
    public void flush() {
        if (openBytes > 0) {
            byte[] block = open.toBytes();
            addBlock(scratch.append(block), block);
            open = new BinaryOutput();
            openBytes = 0;
            lastHeaders = null;
        }
    }

    private void addBlock(long position, byte[] bytes) {
        blocks.add(new Block(position, checksumOf(bytes)));
        checksum = 31 * checksum + blocks.getLast().checksum;
        end = Scratch.after(position, bytes);
    }

    private static int checksumOf(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    int blockCount() {
        flush();
        return blocks.size();
    }

    /** Returns the rows of a block. */
    List<ProducerRecord<byte[], byte[]>> read(int block) {
        byte[] bytes = scratch.read(blocks.get(block).position);
        if (checksumOf(bytes) != blocks.get(block).checksum) {
            throw damaged(null);
        }
        var input = new BinaryInput(bytes, 0);
        List<ProducerRecord<byte[], byte[]>> rows = new ArrayList<>();
        Headers headers = new RecordHeaders();
        try {
            while (input.remaining() > 0) {
                byte[] key = readBytes(input);
                byte[] value = readBytes(input);
                long timestamp = input.readLong();
                if (input.readBoolean()) {
                    headers = new RecordHeaders();
                    for (byte[] name = readBytes(input); name != null; name = readBytes(input)) {
                        headers.add(new String(name, UTF_8), readBytes(input));
                    }
                }
                rows.add(new ProducerRecord<>(
                        topic, null, timestamp == NO_TIMESTAMP ? null : timestamp, key, value, headers));
            }
        } catch (ValueException e) {
            throw damaged(e);
        }
        return rows;
    }

    private ConnectException damaged(@Nullable Exception cause) {
        return new ConnectException(
                "The temporary file with the rows of " + topic + " is damaged; check the disk", cause);
    }

    private static byte @Nullable [] readBytes(BinaryInput input) throws ValueException {
        return input.readBoolean() ? input.readBytes() : null;
    }
}
