package dev.millrace.connector.jdbc.dialect;

import dev.millrace.rows.contract.end.EndType;
import java.io.File;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a database in a local file, divided at that file.
 *
 * @param settings all that follows the file
 * @param separator begins the settings, so the file's path can't have it
 * @param suffix the database adds it to the file's name; null if the path is that of a URI, which may have escapes
 */
public record FileUrl(
        String start,
        String file,
        String settings,
        char separator,
        @Nullable String suffix) {

    /** Returns whether a file is missing, and its folder takes a new one. */
    public static boolean canBeCreated(File file) {
        File folder = file.getAbsoluteFile().getParentFile();
        return !file.exists() && folder != null && folder.isDirectory() && folder.canWrite();
    }

    /** Returns a folder as this URL must spell it. */
    public Path spelling(Path folder) {
        return suffix == null ? Path.of(folder.toString().replace("%", "%25").replace("#", "%23")) : folder;
    }

    /** @throws IllegalArgumentException if the path has the separator */
    public EndType.Embedded at(String path) {
        if (path.indexOf(separator) >= 0) {
            throw new IllegalArgumentException(
                    path + ": a database's path can't have a '" + separator + "': rename the file or folder");
        }
        return new EndType.Embedded(start + path + settings, path, suffix == null ? null : Path.of(path + suffix));
    }

    /** Leaves out the settings, which may have a password. */
    @Override
    public String toString() {
        return start + file;
    }
}
