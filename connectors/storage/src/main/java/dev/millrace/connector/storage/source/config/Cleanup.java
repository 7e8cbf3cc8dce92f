package dev.millrace.connector.storage.source.config;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to files that have been read. When anything does, files are complete when they appear: no rows are
 * added to them later.
 *
 * @param finished the folder for files that were read
 * @param failed the folder for files that could not be read, or not as a whole; null to leave them
 */
public record Cleanup(
        CleanupPolicy policy,
        @Nullable Location finished,
        @Nullable Location failed) {

    /**
     * Reads the settings.
     *
     * @throws SettingException when a folder is missing
     */
    static Cleanup of(AbstractConfig settings, Stores stores) {
        Location finished = folder(settings, stores, FileSettings.FINISHED_PATH);
        CleanupPolicy policy = settings.getString(FileSettings.CLEANUP_POLICY) != null
                ? SettingValues.choice(settings, FileSettings.CLEANUP_POLICY, CleanupPolicy.class)
                : finished == null ? CleanupPolicy.NONE : CleanupPolicy.MOVE;
        boolean moves = policy == CleanupPolicy.MOVE || policy == CleanupPolicy.MOVEBYDATE;
        if (moves && finished == null) {
            throw SettingException.of(FileSettings.FINISHED_PATH, "needed with {cleanup.policy={}}", policy);
        }
        return new Cleanup(policy, moves ? finished : null, folder(settings, stores, FileSettings.ERROR_PATH));
    }

    private static @Nullable Location folder(AbstractConfig settings, Stores stores, String setting) {
        String path = settings.getString(setting);
        return path == null || path.isBlank() ? null : stores.locate(setting, path);
    }

    public boolean isOn() {
        return policy != CleanupPolicy.NONE || failed != null;
    }

    /**
     * Checks the folders.
     *
     * @throws SettingException for one that files can't be moved to
     */
    public void requireFolders() {
        requireFolder(FileSettings.FINISHED_PATH, finished);
        requireFolder(FileSettings.ERROR_PATH, failed);
    }

    private static void requireFolder(String setting, @Nullable Location folder) {
        Optional.ofNullable(folder).flatMap(Location::problemAsTarget).ifPresent(problem -> {
            throw new SettingException(setting, problem);
        });
    }

    /** Returns the folders that files are moved to. */
    List<Location> folders() {
        return Stream.of(finished, failed).flatMap(Stream::ofNullable).toList();
    }

    /**
     * Returns the folder for a file, or null when it is not moved.
     *
     * @param hasFailed whether rows of the file are missing in the topic
     */
    public @Nullable Location folderFor(FileLook file, boolean hasFailed) {
        if (hasFailed && failed != null) {
            return failed;
        }
        if (policy == CleanupPolicy.MOVEBYDATE && finished != null) {
            return finished.resolve(LocalDate.ofInstant(file.modified().toInstant(), ZoneId.systemDefault())
                    .toString());
        }
        return finished;
    }

    /** Returns whether a file is deleted. One with rows that are missing in the topic never is. */
    public boolean deletes(boolean hasFailed) {
        return policy == CleanupPolicy.DELETE && !hasFailed;
    }
}
