package dev.millrace.server.config;

import dev.millrace.connect.secret.LiteralSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Finds files whose secrets every user of the machine can read. */
public final class SecretFiles {

    private SecretFiles() {}

    /** Returns a warning for a properties file with these settings. A trust store's password protects nothing secret. */
    public static Optional<String> exposure(Path file, Map<String, String> written) {
        boolean hasSecrets = written.entrySet().stream()
                .filter(setting -> !setting.getKey().contains("ssl.truststore."))
                .anyMatch(setting -> LiteralSecrets.BY_NAME.isWrittenOut(setting.getKey(), setting.getValue()));
        return hasSecrets ? exposure(file) : Optional.empty();
    }

    /** Returns a warning for a file that has secrets. Sharing it with a group is taken to be deliberate. */
    public static Optional<String> exposure(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)
                    ? Optional.of(file + " has secrets, and other users can read it: run chmod 600 " + file)
                    : Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            LoggerFactory.getLogger(SecretFiles.class)
                    .debug("No permissions known: file={} error={}", file, e.toString());
            return Optional.empty();
        }
    }
}
