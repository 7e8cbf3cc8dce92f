package dev.millrace.connector.storage.store.local;

import dev.millrace.connector.storage.store.FencedException;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.PartitionStore;
import dev.millrace.connector.storage.store.StagedFile;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** Keeps the manifest of a topic partition in a file with a lock, and stages files under hidden names beside their final ones. */
final class LocalPartition implements PartitionStore {

    private static final String TEMPORARY_SUFFIX = ".tmp";
    private static final int LOCK_ATTEMPTS_MAX = 1000;
    private static final long LOCK_PAUSE_MS = 10;
    private static final int KNOWN_FOLDERS_MAX = 2000;

    private final Path output;
    private final Path file;
    private final TopicPartition partition;
    private final FileOpener opener;
    /** Begins the names of temporary files, and tells whose they are. */
    private final String temporaryPrefix;
    /** The folders without leftovers of killed tasks. */
    private final Set<Path> foldersInUse = new HashSet<>();

    private String owner = "";

    LocalPartition(Path output, Path file, String connector, TopicPartition partition, FileOpener opener) {
        this.output = output;
        this.file = file;
        this.partition = partition;
        this.opener = opener;
        byte[] identity = (connector + "\n" + partition).getBytes(StandardCharsets.UTF_8);
        this.temporaryPrefix = "." + UUID.nameUUIDFromBytes(identity) + "-";
    }

    @Override
    public Manifest read() throws IOException {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties properties = new Properties();
            properties.load(reader);
            return Manifest.of(properties);
        } catch (NoSuchFileException e) {
            return Manifest.EMPTY;
        }
    }

    @Override
    public void write(Manifest manifest) throws IOException {
        StringWriter text = new StringWriter();
        manifest.toProperties().store(text, Manifest.COMMENT);
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            Channels.newOutputStream(channel).write(text.toString().getBytes(StandardCharsets.UTF_8));
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        Folders.flush(file.getParent());
        owner = manifest.owner();
    }

    @Override
    public StagedFile stage(String target) {
        if (!output.resolve(target).normalize().startsWith(output)) {
            throw Code.INVALID_SETTING.error(
                    "{} is not in {}; see {file.name.template}", output.resolve(target), output);
        }
        String suffix = UUID.randomUUID().toString().substring(0, 8) + TEMPORARY_SUFFIX;
        Path temporary = Path.of(target).resolveSibling(temporaryPrefix + suffix);
        return new TemporaryFile(
                new Manifest.Move(temporary.toString(), target), output.resolve(temporary), this::create);
    }

    private FileChannel create(Path temporary) throws IOException {
        Path folder = temporary.resolveSibling("");
        Folders.create(folder);
        if (!foldersInUse.contains(folder)) {
            locked(() -> {
                if (!read().owner().equals(owner)) {
                    throw new FencedException(partition, new LocalFile(output));
                }
                deleteTemporaryFiles(folder);
                return foldersInUse.add(folder);
            });
        }
        return opener.open(temporary);
    }

    @Override
    public void requireStaged(Manifest.Move move) {
        Path temporary = output.resolve(move.temporary());
        if (!Files.exists(temporary)) {
            throw new ConnectException(
                    temporary + " was deleted while it was being written; restart the task to write its records again");
        }
    }

    @Override
    public void publish(Manifest manifest) throws IOException {
        Set<Path> folders = new LinkedHashSet<>();
        for (Manifest.Move move : manifest.moves()) {
            Path temporary = resolveStored(move.temporary());
            if (Files.exists(temporary)) {
                Files.move(temporary, output.resolve(move.target()), StandardCopyOption.ATOMIC_MOVE);
                folders.add(temporary.resolveSibling(""));
            }
        }
        for (Path folder : folders) {
            Folders.flush(folder);
        }
    }

    /** A task in another locale may have written the manifest. */
    private Path resolveStored(String name) {
        try {
            return output.resolve(name);
        } catch (InvalidPathException e) {
            throw new ConnectException(
                    output + " has folders whose names are not in the system's charset; set LC_ALL=C.UTF-8 in the"
                            + " environment of the program",
                    e);
        }
    }

    @Override
    public void tidy() {
        if (foldersInUse.size() > KNOWN_FOLDERS_MAX) {
            foldersInUse.clear();
        }
    }

    @Override
    public void discardStaged() throws IOException {
        for (Path folder : foldersInUse) {
            deleteTemporaryFiles(folder);
        }
    }

    private void deleteTemporaryFiles(Path folder) throws IOException {
        try (DirectoryStream<Path> leftovers =
                Files.newDirectoryStream(folder, temporaryPrefix + "*" + TEMPORARY_SUFFIX)) {
            for (Path leftover : leftovers) {
                Files.deleteIfExists(leftover);
            }
        }
    }

    @Override
    public <T> T locked(Change<T> change) throws IOException {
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
