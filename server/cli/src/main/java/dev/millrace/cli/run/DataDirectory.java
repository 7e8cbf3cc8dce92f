package dev.millrace.cli.run;

import dev.millrace.pipeline.declaration.Format;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data folder of a run. The same pipeline with the same settings gets the same folder, so a killed run continues. Other
 * settings get another folder, so that two inputs are never mixed. One process at a time may use it.
 */
final class DataDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    /** The folder of the run's own broker. */
    static final String LOG_FOLDER = "log";

    static final String STATE_FOLDER = "state";
    static final String LOG_FILE = "millrace.log";

    /** Holds the columns that the queries of the last run have read. */
    static final String DESCRIPTIONS = ".millrace-descriptions";

    /** See {@link CopyTrimming}. */
    static final String FIRST_PASS = ".millrace-first-pass";

    /** Holds the HTTP address of the run that has the lock. */
    private static final String ADDRESS = ".millrace-address";

    /** The broker's folder during its deletion, so that no broker starts on half of it. */
    private static final String PURGED = ".millrace-purged";

    /** Marks a folder that a run has created and may delete. */
    private static final String MARK = ".millrace-run";

    /** Holds the pipeline's {@code format}. A folder without it was written without the key. */
    private static final String FORMAT = ".millrace-format";

    private static final int ROOM_BYTES_MIN = 256 << 10;

    private final Path directory;

    /** The last existing folder above the created ones; null when none was created. */
    private final @Nullable Path lastThere;

    /** The system releases the lock when the process ends, for any reason. */
    private final FileChannel lock;

    /** Whether the folder continues an earlier run. The topics of that run may be on a cluster. */
    private final boolean continued;

    private DataDirectory(Path directory, @Nullable Path lastThere, FileChannel lock, boolean continued) {
        this.directory = directory;
        this.lastThere = lastThere;
        this.lock = lock;
        this.continued = continued;
    }

    /**
     * Returns the default folder.
     *
     * @param only the parts of the pipeline that run in this process; processes that share a pipeline use different folders
     */
    static Path defaultFor(String pipeline, Map<String, String> settings, String cluster, Set<String> only) {
        if (settings.isEmpty() && cluster.isEmpty() && only.isEmpty()) {
            return Path.of("data", pipeline);
        }
        var crc = new CRC32();
        String parts = only.isEmpty() ? "" : new TreeSet<>(only).toString();
        crc.update((new TreeMap<>(settings) + cluster + parts).getBytes(StandardCharsets.UTF_8));
        return Path.of("data", String.format("%s-%08x", pipeline, crc.getValue()));
    }

    /**
     * Creates the folder if necessary, and locks it until {@link #close}.
     *
     * @param fresh whether to delete the data of an earlier run
     * @throws UserError when it can't be created, another process uses it, or the folder to delete was not created by a run
     */
    static DataDirectory open(Path directory, boolean fresh) {
        boolean wasThere = Files.exists(directory);
        boolean marked = Files.exists(directory.resolve(MARK));
        if (fresh && wasThere && !marked) {
            throw new UserError(directory + " was not made by a run: not removing it for --fresh");
        }
        Path lastThere = directory.toAbsolutePath().normalize();
        while (lastThere != null && !Files.exists(lastThere)) {
            lastThere = lastThere.getParent();
        }
        try {
            Files.createDirectories(directory);
            var held = new DataDirectory(directory, wasThere ? null : lastThere, lock(directory), marked && !fresh);
            Files.deleteIfExists(directory.resolve(ADDRESS));
            if (fresh) {
                held.wipe();
            }
            return held;
        } catch (IOException e) {
            throw new UserError(
                    "the data folder " + directory + " can't be made: " + reason(e) + "; name another with --data", e);
        }
    }

    static boolean isOfRun(Path directory) {
        return Files.exists(directory.resolve(MARK));
    }

    /** Leads other commands to this run's server. */
    void announce(String address) {
        try {
            Files.writeString(directory.resolve(ADDRESS), address);
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Returns the address of the run that uses a folder. It is out of date unless the folder is locked. */
    static Optional<String> announced(Path directory) {
        Path file = directory.resolve(ADDRESS);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Returns the names of the broker's partitions, and of its other files. */
    List<String> partitions() {
        String[] names = directory.resolve(LOG_FOLDER).toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** Returns whether a {@link #purge} was killed, and no run has followed. */
    boolean isHalfPurged() {
        return Files.exists(directory.resolve(PURGED)) && partitions().isEmpty();
    }

    /** Deletes the files of runs, and the folder unless it has others, such as targets. Returns whether it is gone. */
    boolean purge() {
        Path purged = directory.resolve(PURGED);
        try {
            Utils.delete(purged.toFile());
            if (Files.exists(directory.resolve(LOG_FOLDER))) {
                Files.move(directory.resolve(LOG_FOLDER), purged);
            }
            for (String own :
                    List.of(STATE_FOLDER, LOG_FILE, LOG_FILE + ".1", FORMAT, DESCRIPTIONS, FIRST_PASS, PURGED, MARK)) {
                Utils.delete(directory.resolve(own).toFile());
            }
            Files.delete(directory.toRealPath());
            Files.deleteIfExists(directory); // A link to it.
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        } catch (IOException e) {
            throw new UserError("the data folder " + directory + " can't be removed: " + reason(e), e);
        }
    }

    static UserError unusable(Path directory, IOException e) {
        return new UserError("the data folder " + directory + " can't be used: " + reason(e), e);
    }

    Path path() {
        return directory;
    }

    private static FileChannel lock(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(MARK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            LOG.debug("This process holds it", e);
        }
        channel.close();
        throw new UserError("the data folder " + directory
                + " is in use by another run: wait for its end, or name another with --data");
    }

    /**
     * Notes the format of the topics, or checks that earlier runs had the same.
     *
     * @throws UserError when it has changed: the topics would hold two formats, and their readers know one
     */
    void requireFormat(Format format) {
        Path note = directory.resolve(FORMAT);
        try {
            boolean holdsTopics = Files.exists(directory.resolve(LOG_FOLDER));
            if (!continued && !holdsTopics && !Files.exists(note)) {
                Files.writeString(note, format.text());
            }
            String earlier = Files.exists(note) ? Files.readString(note) : "";
            // Connectors that name their converters write this format without the key, and may move to the short form.
            boolean takesOver = earlier.isEmpty() && format == Format.JSON_TEXT_KEYS;
            if (!earlier.equals(format.text()) && !takesOver) {
                throw new UserError("the topics of the data folder " + directory + " were written " + with(earlier)
                        + ", and the pipeline runs " + with(format.text()) + ": restore the format, or "
                        + (holdsTopics
                                ? "start again with --fresh"
                                : "name another folder with --data once the cluster's topics are read to their end"));
            }
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    private static String with(String format) {
        return format.isEmpty() ? "without the key format" : "with format: " + format;
    }

    /**
     * Reports a full disk. Brokers and clients don't: they retry until there is room.
     *
     * @throws UserError when almost nothing can be written there
     */
    void requireRoom() {
        Path probe = directory.resolve(".millrace-room");
        try {
            if (directory.toFile().getUsableSpace() >= ROOM_BYTES_MIN) {
                return;
            }
            try {
                Files.write(probe, new byte[ROOM_BYTES_MIN]);
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            throw new UserError(
                    "the disk of the data folder " + directory + " is full (" + reason(e)
                            + "): make room and run it again, or name another folder with --data",
                    e);
        }
    }

    private void wipe() {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> !each.endsWith(MARK)).toList()) {
                Utils.delete(file.toFile());
            }
        } catch (IOException e) {
            throw new UserError("the data folder " + directory + " can't be removed: " + reason(e), e);
        }
    }

    /** Deletes a folder that {@link #open} has created, when the run has done nothing. */
    void discard() {
        if (lastThere == null) {
            return;
        }
        try {
            Utils.delete(directory.toFile());
            Path above = directory.toAbsolutePath().normalize().getParent();
            while (above != null && !above.equals(lastThere)) {
                Files.delete(above);
                above = above.getParent();
            }
        } catch (IOException e) {
            LOG.warn("The data folder of a run that has come to nothing can't be removed: {}", reason(e));
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("The lock of the data folder can't be closed: {}", reason(e));
        }
    }

    private static String reason(IOException e) {
        return e.getClass().getSimpleName() + " " + e.getMessage();
    }
}
