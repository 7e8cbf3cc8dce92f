package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes {@code partition.metadata}, the file in a partition's directory that holds the topic id in Kafka's
 * format. A third line, which Kafka ignores, holds a checksum: a single flipped bit would otherwise assign the records
 * to another topic.
 */
final class PartitionMetadataFile {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionMetadataFile.class);

    private static final String NAME = "/partition.metadata";
    private static final int BYTES_MAX = 1024;
    private static final String ID = "topic_id: ";
    private static final String CHECKSUM = "crc32c: ";

    private final Disk disk;
    private final String path;

    PartitionMetadataFile(Disk disk, String directory) {
        this.disk = disk;
        this.path = directory + NAME;
    }

    /**
     * Returns the topic id; null if the file is missing or damaged. Deletes a damaged file: the directory's name is
     * enough to restore it.
     */
    @Nullable
    Uuid read() throws IOException {
        ByteBuffer bytes;
        try (DiskFile file = disk.open(path, false)) {
            bytes = ByteBuffer.allocate((int) Math.min(file.size(), BYTES_MAX));
            file.read(bytes, 0);
        } catch (NoSuchFileException none) {
            return null;
        }
        String text = StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
        Uuid id = parse(text);
        if (id == null) {
            LOG.warn("rewriting a damaged file file={}", disk.describe(path));
            disk.delete(path);
        }
        return id;
    }

    private static @Nullable Uuid parse(String text) {
        String[] lines = text.lines().toArray(String[]::new);
        if (lines.length < 2 || lines.length > 3 || !lines[1].startsWith(ID)) {
            return null;
        }
        if (lines.length == 3 && !text.equals(content(lines[0] + '\n' + lines[1] + '\n'))) {
            return null;
        }
        try {
            return Uuid.fromString(lines[1].substring(ID.length()).trim());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String content(String checked) {
        CRC32C crc = new CRC32C();
        crc.update(checked.getBytes(StandardCharsets.ISO_8859_1));
        return checked + CHECKSUM + Long.toHexString(crc.getValue()) + '\n';
    }

    void writeIfMissing(Uuid topicId) throws IOException {
        if (disk.exists(path)) {
            return;
        }
        String temporary = path + ".tmp";
        try (DiskFile file = disk.open(temporary, true)) {
            file.truncate(0);
            file.write(StandardCharsets.ISO_8859_1.encode(content("version: 0\n" + ID + topicId + '\n')), 0);
        }
        disk.rename(temporary, path);
    }
}
