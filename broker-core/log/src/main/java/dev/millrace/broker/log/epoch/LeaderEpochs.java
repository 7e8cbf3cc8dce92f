package dev.millrace.broker.log.epoch;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the start offset of each leader epoch (KIP-101), in memory and in {@code leader-epoch-checkpoint}, which has
 * Apache Kafka's format. The file may be out of date; recovery adds later epochs from the batches. The loop writes; any
 * thread reads.
 */
public final class LeaderEpochs {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderEpochs.class);
    private static final String VERSION = "0";
    private static final Entry[] NONE = {};

    /**
     * Sent by clients that know no epoch. Any other unknown epoch, even a negative one, is before or after the known
     * ones.
     */
    private static final int NO_EPOCH = -1;

    private record Entry(int epoch, long startOffset) {}

    private final Disk disk;
    private final String directory;
    private volatile Entry[] entries = NONE;
    private volatile Entry @Nullable [] stored;

    public LeaderEpochs(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    private String path() {
        return directory + '/' + LogFileNames.LEADER_EPOCHS;
    }

    /** Loads the file. Returns false if it is missing or corrupt; the epochs must then be rebuilt from the batches. */
    public boolean load() throws IOException {
        ByteBuffer content = AtomicFile.read(disk, path());
        if (content == null) {
            return false;
        }
        String text = StandardCharsets.UTF_8.decode(content).toString();
        try {
            entries = parse(text.lines().toArray(String[]::new));
            stored = entries;
            return true;
        } catch (IllegalArgumentException e) {
            LOG.warn("file={} action=rebuild reason={}", disk.describe(path()), e.getMessage());
            return false;
        }
    }

    private static Entry[] parse(String[] lines) {
        if (lines.length < 2 || !lines[0].equals(VERSION)) {
            throw new IllegalArgumentException("unknown version");
        }
        if (Integer.parseInt(lines[1]) != lines.length - 2) {
            throw new IllegalArgumentException("expected " + lines[1] + " entries, found " + (lines.length - 2));
        }
        Entry[] parsed = new Entry[lines.length - 2];
        for (int i = 0; i < parsed.length; i++) {
            String line = lines[i + 2];
            int space = line.indexOf(' ');
            if (space < 0) {
                throw new IllegalArgumentException("no offset in line " + (i + 3));
            }
            parsed[i] =
                    new Entry(Integer.parseInt(line, 0, space, 10), Long.parseLong(line, space + 1, line.length(), 10));
            if (i > 0
                    && (parsed[i].epoch <= parsed[i - 1].epoch || parsed[i].startOffset < parsed[i - 1].startOffset)) {
                throw new IllegalArgumentException("line " + (i + 3) + " is out of order");
            }
        }
        return parsed;
    }

    /**
     * Writes the file, unless it is up to date.
     *
     * @param forced whether the file must survive a power failure, once the directory is synced
     */
    @SuppressWarnings("ReferenceEquality")
    public synchronized void store(boolean forced) throws IOException {
        Entry[] now = entries;
        if (now == stored) {
            return;
        }
        ByteBuffer content = StandardCharsets.UTF_8.encode(text(now));
        if (forced) {
            AtomicFile.write(disk, path(), content);
        } else {
            AtomicFile.writeUnforced(disk, path(), content);
        }
        stored = now;
    }

    /** Returns a checksum of all epochs. The file format has no field for it, so the clean-shutdown file stores it. */
    public long checksum() {
        CRC32C crc = new CRC32C();
        crc.update(text(entries).getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    private static String text(Entry[] entries) {
        StringBuilder text =
                new StringBuilder(VERSION).append('\n').append(entries.length).append('\n');
        for (Entry entry : entries) {
            text.append(entry.epoch).append(' ').append(entry.startOffset).append('\n');
        }
        return text.toString();
    }

    /** Compares an epoch with the batches in the log. */
    public interface EpochCheck {
        boolean matches(int epoch, long startOffset) throws IOException;
    }

    public boolean allMatch(EpochCheck check) throws IOException {
        for (Entry entry : entries) {
            if (!check.matches(entry.epoch, entry.startOffset)) {
                LOG.warn(
                        "file={} epoch={} action=rebuild reason=does not match the log",
                        disk.describe(path()),
                        entry.epoch);
                return false;
            }
        }
        return true;
    }

    /**
     * Records that a batch with this epoch starts at the offset. Ignores epochs that are not newer than the last one.
     */
    public void assign(int epoch, long offset) {
        Entry[] now = entries;
        if (epoch < 0 || (now.length > 0 && now[now.length - 1].epoch >= epoch)) {
            return;
        }
        // Removes epochs that have no records, because the new epoch starts at or before their start offset.
        int keep = now.length;
        while (keep > 0 && now[keep - 1].startOffset >= offset) {
            keep--;
        }
        Entry[] more = Arrays.copyOf(now, keep + 1);
        more[keep] = new Entry(epoch, offset);
        entries = more;
    }

    /** Removes the epochs that start at {@code offset} or later. */
    public void truncateFromEnd(long offset) {
        Entry[] now = entries;
        int keep = now.length;
        while (keep > 0 && now[keep - 1].startOffset >= offset) {
            keep--;
        }
        if (keep < now.length) {
            entries = Arrays.copyOf(now, keep);
        }
    }

    /** Removes the epochs that end at or before {@code offset}. The epoch that contains it then starts there. */
    public void truncateFromStart(long offset) {
        Entry[] now = entries;
        int first = floorByOffset(now, offset);
        if (first < 0 || (first == 0 && now[0].startOffset == offset)) {
            return;
        }
        Entry[] rest = Arrays.copyOfRange(now, first, now.length);
        rest[0] = new Entry(rest[0].epoch, offset);
        entries = rest;
    }

    public void clear() {
        entries = NONE;
    }

    public OptionalInt latest() {
        Entry[] now = entries;
        return now.length == 0 ? OptionalInt.empty() : OptionalInt.of(now[now.length - 1].epoch);
    }

    public OptionalInt epochAt(long offset) {
        Entry[] now = entries;
        int index = floorByOffset(now, offset);
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(now[index].epoch);
    }

    private static int floorByOffset(Entry[] now, long offset) {
        int index = now.length - 1;
        while (index >= 0 && now[index].startOffset > offset) {
            index--;
        }
        return index;
    }

    /**
     * Returns the largest epoch up to {@code requested} and its end offset. An epoch older than all known ones ends at
     * the start of the first known one. Returns empty for an epoch newer than all known ones.
     */
    public Optional<EpochEndOffset> endOffset(int requested, long logEndOffset) {
        Entry[] now = entries;
        if (requested == NO_EPOCH || now.length == 0 || requested > now[now.length - 1].epoch) {
            return Optional.empty();
        }
        if (requested == now[now.length - 1].epoch) {
            return Optional.of(new EpochEndOffset(requested, logEndOffset));
        }
        int higher = 0;
        while (now[higher].epoch <= requested) {
            higher++;
        }
        int epoch = higher == 0 ? requested : now[higher - 1].epoch;
        return Optional.of(new EpochEndOffset(epoch, now[higher].startOffset));
    }
}
