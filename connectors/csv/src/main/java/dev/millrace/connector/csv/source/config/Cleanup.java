package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.source.file.FileLook;
import dev.millrace.connector.values.SettingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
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
        @Nullable Path finished,
        @Nullable Path failed) {

    static final Cleanup NONE = new Cleanup(CleanupPolicy.NONE, null, null);

    /**
     * Reads the settings.
     *
     * @throws SettingException when a folder is missing
     */
    static Cleanup of(AbstractConfig settings) {
        Path finished = folder(settings, FileSettings.FINISHED_PATH);
        String name = settings.getString(FileSettings.CLEANUP_POLICY);
        CleanupPolicy policy = name != null
                ? CleanupPolicy.valueOf(name.toUpperCase(Locale.ROOT))
                : finished == null ? CleanupPolicy.NONE : CleanupPolicy.MOVE;
        boolean moves = policy == CleanupPolicy.MOVE || policy == CleanupPolicy.MOVEBYDATE;
        if (moves && finished == null) {
            throw new SettingException(
                    FileSettings.FINISHED_PATH, "needed with " + FileSettings.CLEANUP_POLICY + "=" + policy);
        }
        return new Cleanup(policy, moves ? finished : null, folder(settings, FileSettings.ERROR_PATH));
    }

    private static @Nullable Path folder(AbstractConfig settings, String setting) {
        String path = settings.getString(setting);
        return path == null || path.isBlank() ? null : InputFiles.path(setting, path);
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

    private static void requireFolder(String setting, @Nullable Path folder) {
        if (folder != null && !Files.isDirectory(folder)) {
            throw new SettingException(setting, "no such folder: " + folder + "; create it");
        }
        if (folder != null && !Files.isWritable(folder)) {
            throw new SettingException(setting, "may not write to " + folder + "; check its permissions");
        }
    }

    /** Returns the folders that files are moved to. */
    List<Path> folders() {
        return Stream.of(finished, failed).flatMap(Stream::ofNullable).toList();
    }

    /**
     * Returns the folder for a file, or null when it is not moved.
     *
     * @param hasFailed whether rows of the file are missing in the topic
     */
    public @Nullable Path folderFor(FileLook file, boolean hasFailed) {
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
