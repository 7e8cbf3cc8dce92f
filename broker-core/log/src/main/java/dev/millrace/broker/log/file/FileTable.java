package dev.millrace.broker.log.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the paths of a disk's {@link ChannelFile}s, so that each opens the same file again after its descriptor was
 * evicted. A file follows its renames, and those of its directory. A file that is deleted or replaced is opened before,
 * and stays open. Any thread.
 *
 * <p>The first name of a path, usually a partition's directory, selects a lock. It is held while a path is opened or
 * renamed, and guards the changes of a file's path and descriptor.
 */
final class FileTable {
    /** So many that a loop rarely waits for the rename of another partition. */
    private static final int STRIPES = 256;

    private static final Set<StandardOpenOption> EXISTING = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
    private static final Set<StandardOpenOption> CREATING =
            Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    private final Path root;
    private final DescriptorCache descriptors;
    private final Stripe[] stripes = new Stripe[STRIPES];

    /** The files that have a path and are not closed, by the path's first name. */
    private static final class Stripe {
        private final Map<String, List<ChannelFile>> files = new HashMap<>();

        void add(ChannelFile file) {
            files.computeIfAbsent(firstName(file.path()), name -> new ArrayList<>(1))
                    .add(file);
        }

        void remove(ChannelFile file) {
            files.computeIfPresent(firstName(file.path()), (name, same) -> {
                same.remove(file);
                return same.isEmpty() ? null : same;
            });
        }

        /** Returns the files with this path, or in this directory. */
        List<ChannelFile> at(String path) {
            List<ChannelFile> found = new ArrayList<>(0);
            for (ChannelFile file : files.getOrDefault(firstName(path), List.of())) {
                String own = file.path();
                if (own.startsWith(path) && (own.length() == path.length() || own.charAt(path.length()) == '/')) {
                    found.add(file);
                }
            }
            return found;
        }
    }

    FileTable(Path root, DescriptorCache descriptors) {
        this.root = root;
        this.descriptors = descriptors;
        Arrays.setAll(stripes, index -> new Stripe());
    }

    Path resolve(String path) {
        return root.resolve(path);
    }

    ChannelFile open(String path, boolean create) throws IOException {
        ChannelFile file = new ChannelFile(this, path);
        Stripe stripe = stripes[indexOf(path)];
        synchronized (stripe) {
            openDescriptor(file, create ? CREATING : EXISTING).release();
            stripe.add(file);
        }
        return file;
    }

    /** Returns a descriptor for a file whose last one is closed. The caller must release it. */
    Descriptor reopen(ChannelFile file) throws IOException {
        while (true) {
            String path = file.path();
            synchronized (stripes[indexOf(path)]) {
                if (path.equals(file.path())) {
                    return retainOrOpen(file);
                }
            }
        }
    }

    private Descriptor retainOrOpen(ChannelFile file) throws IOException {
        Descriptor open = file.retainIfOpen();
        if (open != null) {
            return open;
        }
        file.ensureReopenable();
        return openDescriptor(file, EXISTING);
    }

    private Descriptor openDescriptor(ChannelFile file, Set<StandardOpenOption> options) throws IOException {
        Descriptor opened = descriptors.open(file, () -> FileChannel.open(resolve(file.path()), options));
        file.onOpened(opened);
        return opened;
    }

    void close(ChannelFile file) {
        Descriptor last;
        while (true) {
            String path = file.path();
            Stripe stripe = stripes[indexOf(path)];
            synchronized (stripe) {
                if (path.equals(file.path())) {
                    stripe.remove(file);
                    last = file.onClosed();
                    break;
                }
            }
        }
        if (last != null) {
            descriptors.remove(last);
        }
    }

    void rename(String from, String to) throws IOException {
        int source = indexOf(from);
        int target = indexOf(to);
        synchronized (stripes[Math.min(source, target)]) {
            synchronized (stripes[Math.max(source, target)]) {
                unlink(to);
                Files.move(resolve(from), resolve(to), StandardCopyOption.ATOMIC_MOVE);
                for (ChannelFile file : stripes[source].at(from)) {
                    stripes[source].remove(file);
                    file.onRenamed(to + file.path().substring(from.length()));
                    stripes[target].add(file);
                }
            }
        }
    }

    /** Deletes without the lock, because freeing a large file takes long. */
    void delete(String path) throws IOException {
        synchronized (stripes[indexOf(path)]) {
            unlink(path);
        }
        Files.deleteIfExists(resolve(path));
    }

    /** Pins the descriptors of a file that is about to lose its path. */
    private void unlink(String path) {
        Stripe stripe = stripes[indexOf(path)];
        for (ChannelFile file : stripe.at(path)) {
            if (file.path().equals(path)) {
                stripe.remove(file);
                try {
                    Descriptor open = retainOrOpen(file);
                    descriptors.pin(open);
                    open.release();
                    file.onUnlinked(null);
                } catch (IOException e) {
                    file.onUnlinked(e);
                }
            }
        }
    }

    private static int indexOf(String path) {
        return Math.floorMod(firstName(path).hashCode(), STRIPES);
    }

    private static String firstName(String path) {
        int slash = path.indexOf('/');
        return slash < 0 ? path : path.substring(0, slash);
    }
}
