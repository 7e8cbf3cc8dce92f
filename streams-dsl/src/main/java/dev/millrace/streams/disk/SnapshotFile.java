package dev.millrace.streams.disk;

import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.MemoryStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32C;

/**
 * Reads and writes a small table as one file: the format's number, the checkpoint with its length, the rows, and a CRC-32C. The file is not
 * synced: the checksum finds the damage of a power loss, and the changelog has the rows.
 */
final class SnapshotFile {

    private static final int FORMAT = 2;
    private static final int FRAME_BYTES = 3 * Integer.BYTES;

    private SnapshotFile() {}

    static MemoryStorage read(Path file) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
        if (in.limit() < FRAME_BYTES || in.getInt(in.limit() - Integer.BYTES) != checksum(in.array())) {
            throw new IOException("wrong checksum");
        }
        if (in.getInt() != FORMAT) {
            throw new IOException("unknown format");
        }
        byte[] checkpoint = new byte[in.getInt()];
        byte[] rows = new byte[in.limit() - FRAME_BYTES - checkpoint.length];
        in.get(checkpoint).get(rows);
        return new MemoryStorage(rows, Checkpoint.fromBytes(checkpoint));
    }

    static void write(Path file, byte[] rows, Checkpoint checkpoint) throws IOException {
        byte[] head = checkpoint.toBytes();
        ByteBuffer out = ByteBuffer.allocate(FRAME_BYTES + head.length + rows.length);
        out.putInt(FORMAT).putInt(head.length).put(head).put(rows);
        out.putInt(checksum(out.array()));
        Path next = Files.write(file.resolveSibling(file.getFileName() + ".new"), out.array());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static int checksum(byte[] file) {
        var crc = new CRC32C();
        crc.update(file, 0, file.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
