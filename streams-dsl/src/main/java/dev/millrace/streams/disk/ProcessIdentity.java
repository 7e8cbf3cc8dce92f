package dev.millrace.streams.disk;

import dev.millrace.streams.errors.StreamsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The identity of this process for the brokers, which survives restarts: a random id in the state directory, locked while
 * the process lives. After a crash the next start takes over the free id, and thereby ends the open transaction of the
 * crashed process instead of waiting for its time-out. Processes that share a directory have different ids.
 */
public final class ProcessIdentity implements AutoCloseable {

    private static final int SLOTS_MAX = 1024;

    private final String id;
    private final @Nullable LockedFile file;

    private ProcessIdentity(String id, @Nullable LockedFile file) {
        this.id = id;
        this.file = file;
    }

    /** Locks the first free id of the application in this directory. */
    public static ProcessIdentity take(Path stateDir, String applicationId) {
        Path folder = stateDir.resolve(applicationId);
        try {
            Files.createDirectories(folder);
            for (int slot = 0; slot < SLOTS_MAX; slot++) {
                LockedFile file = LockedFile.tryLock(folder.resolve("process-" + slot + ".id"));
                if (file != null) {
                    return new ProcessIdentity(idIn(file), file);
                }
            }
        } catch (IOException e) {
            throw new StreamsException(
                    "The state directory " + folder + " can't be used: " + e
                            + ". Set state.dir to a directory that can be written to.",
                    e);
        }
        throw new StreamsException("More than " + SLOTS_MAX + " processes use the state directory " + folder + ".");
    }

    /** Returns an identity that ends with the process, for an application without stores whose state directory can't be used. */
    public static ProcessIdentity temporary() {
        return new ProcessIdentity(UUID.randomUUID().toString(), null);
    }

    public String id() {
        return id;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new StreamsException("The lock on the state directory can't be released: " + e, e);
        }
    }

    private static String idIn(LockedFile file) throws IOException {
        String known = file.read().trim();
        if (!known.isEmpty()) {
            return known;
        }
        String made = UUID.randomUUID().toString();
        file.write(made);
        return made;
    }
}
