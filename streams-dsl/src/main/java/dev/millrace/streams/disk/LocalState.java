package dev.millrace.streams.disk;

import dev.millrace.streams.errors.StreamsException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;

/** Locates and deletes the local state in {@code state.dir}: one folder per process, beside any folders of Kafka Streams. */
public final class LocalState {

    private LocalState() {}

    public static Path folder(Path stateDir, String applicationId, String processId) {
        return stateDir.resolve(applicationId).resolve("millrace-" + processId);
    }

    /** Deletes the state of the application's processes that are not running. Their identities stay. */
    public static void delete(Path stateDir, String applicationId) {
        Path application = stateDir.resolve(applicationId);
        if (!Files.isDirectory(application)) {
            return;
        }
        try (DirectoryStream<Path> identities = Files.newDirectoryStream(application, "process-*.id")) {
            for (Path identity : identities) {
                try (LockedFile file = LockedFile.tryLock(identity)) {
                    if (file != null) {
                        Utils.delete(folder(stateDir, applicationId, file.read().trim())
                                .toFile());
                    }
                }
            }
        } catch (IOException e) {
            throw new StreamsException("The local state in " + application + " can't be deleted: " + e, e);
        }
    }
}
