package dev.millrace.broker.log.file;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/**
 * A directory of log.dirs. Any number of its files may be open: they share the descriptors that {@link DescriptorLimit}
 * allows. Only this object may rename or delete an open file. Threads must not be interrupted while they use its
 * files: Java then closes the channel for all threads.
 */
public final class FileDisk implements Disk {
    private final Path root;
    private final DescriptorCache descriptors;
    private final FileTable files;

    public FileDisk(Path root) {
        this(root, DescriptorCache.OF_PROCESS);
    }

    FileDisk(Path root, DescriptorCache descriptors) {
        this.root = root.toAbsolutePath().normalize();
        this.descriptors = descriptors;
        this.files = new FileTable(this.root, descriptors);
    }

    @Override
    public DiskFile open(String path, boolean create) throws IOException {
        try {
            return files.open(path, create);
        } catch (IOException e) {
            throw ChannelFile.orFull(root.resolve(path), e);
        }
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        Path path = root.resolve(directory);
        try {
            return descriptors.withRoom(() -> entriesOf(path));
        } catch (IOException e) {
            if (Files.isDirectory(path)) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<Entry> entriesOf(Path directory) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                BasicFileAttributes attributes = Files.readAttributes(child, BasicFileAttributes.class);
                entries.add(new Entry(child.getFileName().toString(), attributes.size(), attributes.isDirectory()));
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        try {
            Files.createDirectories(root.resolve(directory));
        } catch (IOException e) {
            throw ChannelFile.orFull(root.resolve(directory), e);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void delete(String path) throws IOException {
        files.delete(path);
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        try (FileChannel channel =
                descriptors.withRoom(() -> FileChannel.open(root.resolve(directory), StandardOpenOption.READ))) {
            channel.force(true);
        }
    }

    @Override
    public Space space() throws IOException {
        FileStore store = Files.getFileStore(root);
        return new Space(store.getTotalSpace(), store.getUsableSpace());
    }

    @Override
    public String describe(String path) {
        return root.resolve(path).toString();
    }
}
