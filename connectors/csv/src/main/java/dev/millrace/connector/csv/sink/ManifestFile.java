package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.PathSegment;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link Manifest} of a topic partition below the output folder. Changes run under a file lock and only from the
 * last known manifest: a task that has lost the partition without noticing it can finish no file.
 */
final class ManifestFile {

    static final String FOLDER = ".csv-sink";

    private static final String TEMPORARY_SUFFIX = ".tmp";
    private static final int LOCK_ATTEMPTS_MAX = 1000;
    private static final long LOCK_PAUSE_MS = 10;

    /** Work under the lock. */
    private interface Change<T> {
        T run() throws IOException;
    }

    private final Path output;
    private final TopicPartition partition;
    private final Path file;
    /** Begins the names of temporary files, and tells whose they are. */
    private final String temporaryPrefix;

    /** @param connector its name: each connector has manifests of its own */
    ManifestFile(Path output, String connector, TopicPartition partition) {
        this.output = output;
        this.partition = partition;
        String name = PathSegment.of(partition.topic()) + "-" + partition.partition();
        this.file = folder(output, connector).resolve(name + ".properties");
        byte[] identity = (connector + "\n" + partition).getBytes(StandardCharsets.UTF_8);
        this.temporaryPrefix = "." + UUID.nameUUIDFromBytes(identity) + "-";
    }

    static Path folder(Path output, String connector) {
        return output.resolve(FOLDER).resolve(PathSegment.of(connector));
    }

    /** Returns the names of a new file. */
    Manifest.Move newMove(Path target) {
        String suffix = UUID.randomUUID().toString().substring(0, 8) + TEMPORARY_SUFFIX;
        return new Manifest.Move(target.resolveSibling(temporaryPrefix + suffix), target);
    }

    /** Returns {@link Manifest#EMPTY} when nothing of the partition has been written. */
    Manifest read() throws IOException {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties properties = new Properties();
            properties.load(reader);
            return Manifest.of(properties);
        } catch (NoSuchFileException e) {
            return Manifest.EMPTY;
        } catch (IllegalArgumentException e) {
            throw new ConnectException(file + " is damaged (" + e.getMessage()
                    + "); delete it, and the connector goes on at its committed offset");
        }
    }

    /**
     * Takes the partition over, and completes the moves of the last manifest. A topic that was created again is written from its beginning.
     *
     * @param replaces whether the replaceable files of the earlier topic are deleted then
     */
    Manifest claim(String owner, @Nullable String topicId, boolean replaces) throws IOException {
        return locked(() -> {
            Manifest last = read();
            completeMoves(last);
            if (last.isOfOtherTopic(topicId)) {
                for (Path replaced : replaces ? last.replaceable() : List.<Path>of()) {
                    Files.deleteIfExists(output.resolve(replaced));
                }
                last = Manifest.EMPTY;
            }
            Manifest mine = last.ownedBy(owner, topicId);
            write(mine);
            return mine;
        });
    }

    /**
     * Finishes files: after this, they have their final names. Can be repeated after a failure.
     *
     * @throws ConnectException when another task has the partition, or a file of that name exists
     */
    void replace(Manifest last, Manifest next) throws IOException {
        locked(() -> {
            Manifest stored = read();
            if (!stored.equals(next)) {
                requireUnchanged(stored, last);
                for (Manifest.Move move : next.moves()) {
                    requireOwn(move.target(), last);
                    requirePresent(move.temporary());
                }
                write(next);
            }
            completeMoves(next);
            return next;
        });
    }

    /** Sets the offset to continue at. */
    void reset(long offset) throws IOException {
        locked(() -> {
            completeMoves(read());
            Manifest reset = new Manifest("", null, offset, null, List.of(), List.of());
            write(reset);
            return reset;
        });
    }

    /** Deletes the temporary files that killed tasks have left in a folder. */
    void deleteLeftovers(Manifest last, Path folder) throws IOException {
        locked(() -> {
            requireUnchanged(read(), last);
            try (DirectoryStream<Path> leftovers =
                    Files.newDirectoryStream(folder, temporaryPrefix + "*" + TEMPORARY_SUFFIX)) {
                for (Path leftover : leftovers) {
                    Files.deleteIfExists(leftover);
                }
            }
            return last;
        });
    }

    /** @throws ConnectException when the file exists, unless it was finished last and gets a new version */
    void requireOwn(Path target, Manifest last) {
        if (last.moves().stream().noneMatch(move -> move.target().equals(target))) {
            requireFree(target);
        }
    }

    /** @throws ConnectException when the file exists */
    void requireFree(Path target) {
        if (Files.exists(output.resolve(target))) {
            throw new ConnectException(output.resolve(target)
                    + " exists and is not replaced: move it away, or choose another name or folder");
        }
    }

    private void requirePresent(Path temporary) {
        if (!Files.exists(output.resolve(temporary))) {
            throw new ConnectException(output.resolve(temporary)
                    + " was deleted while it was being written; restart the task to write its records again");
        }
    }

    private void requireUnchanged(Manifest stored, Manifest last) {
        if (!stored.equals(last)) {
            throw new ConnectException(partition + " is written to " + output
                    + " by another task too; connectors of the same name need different folders");
        }
    }

    private void completeMoves(Manifest manifest) throws IOException {
        Set<Path> folders = new LinkedHashSet<>();
        for (Manifest.Move move : manifest.moves()) {
            Path temporary = output.resolve(move.temporary());
            if (Files.exists(temporary)) {
                Files.move(temporary, output.resolve(move.target()), StandardCopyOption.ATOMIC_MOVE);
                folders.add(temporary.resolveSibling(""));
            }
        }
        for (Path folder : folders) {
            Folders.flush(folder);
        }
    }

    private void write(Manifest manifest) throws IOException {
        StringWriter text = new StringWriter();
        manifest.toProperties().store(text, "Offsets in finished files. Reset them through the connector's offsets.");
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            FileBuffer buffer = new FileBuffer();
            buffer.write(text.toString().getBytes(StandardCharsets.UTF_8));
            buffer.drainTo(channel);
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        Folders.flush(file.getParent());
    }

    private <T> T locked(Change<T> change) throws IOException {
        Path folder = file.resolveSibling("");
        Folders.create(folder);
        try (FileChannel channel = FileChannel.open(
                        file.resolveSibling(file.getFileName() + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = lock(channel)) {
            return change.run();
        }
    }

    /** Waits for other processes, and for other tasks of this one. */
    private FileLock lock(FileChannel channel) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return channel.lock();
            } catch (OverlappingFileLockException e) {
                if (attempt == LOCK_ATTEMPTS_MAX) {
                    throw new IOException(partition + " is locked by another task", e);
                }
            }
            try {
                Thread.sleep(LOCK_PAUSE_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while another task had " + partition, e);
            }
        }
    }
}
