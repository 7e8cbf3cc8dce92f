package dev.millrace.broker.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * The file of a key store or trust store.
 *
 * @param prefix the beginning of the store's settings: {@code ssl.keystore.} or {@code ssl.truststore.}
 */
record StoreFile(String prefix, String path, boolean isPem) {

    private static final int BYTES_MAX = 8 << 20;
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";

    /** Returns the files that the settings name. */
    static List<StoreFile> of(Map<String, ?> configs) {
        List<StoreFile> files = new ArrayList<>();
        for (String prefix : List.of("ssl.keystore.", "ssl.truststore.")) {
            if (configs.get(prefix + "location") instanceof String location) {
                boolean isPem = DefaultSslEngineFactory.PEM_TYPE.equals(configs.get(prefix + "type"));
                files.add(new StoreFile(prefix, location, isPem));
            }
        }
        return files;
    }

    /** Returns a text that changes when the file, or the file behind a link, is written, replaced or removed. */
    String version() {
        try {
            BasicFileAttributes file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            return file.fileKey() + " " + file.size() + " " + file.lastModifiedTime();
        } catch (IOException | InvalidPathException e) {
            return e.toString();
        }
    }

    /**
     * Finds the mistakes that Kafka's classes report obscurely or not at all.
     *
     * @throws ConfigException with one line
     */
    void check(Map<String, ?> configs) {
        String text = read();
        if (!isPem && text.stripLeading().startsWith(BEGIN)) {
            throw refused("the file is PEM; set " + prefix + "type=PEM");
        }
        if (!isPem) {
            return;
        }
        if (!text.contains(BEGIN)) {
            throw refused("the file is not PEM; replace it, or set " + prefix + "type to PKCS12 or JKS");
        }
        if (text.lastIndexOf(BEGIN) > text.lastIndexOf(END)) {
            throw refused("the file ends within a certificate or key; write it again");
        }
        if (text.contains(BEGIN + "RSA PRIVATE KEY") || text.contains(BEGIN + "EC PRIVATE KEY")) {
            if (holdsKey()) {
                throw refused("the key is not in the format PKCS #8; convert it with openssl pkcs8 -topk8 -nocrypt");
            }
        } else if (holdsKey() && !text.contains("PRIVATE KEY")) {
            throw refused("the file has no private key; put the key and its certificates into one file");
        } else if (holdsKey()
                && text.contains(BEGIN + "ENCRYPTED")
                && configs.get(SslConfigs.SSL_KEY_PASSWORD_CONFIG) == null) {
            throw refused("the key is encrypted; set " + SslConfigs.SSL_KEY_PASSWORD_CONFIG);
        }
    }

    private boolean holdsKey() {
        return SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG.equals(prefix + "location");
    }

    private String read() {
        try {
            BasicFileAttributes file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            if (!file.isRegularFile() || file.size() > BYTES_MAX) {
                throw refused("expected a regular file of at most " + BYTES_MAX + " bytes");
            }
            return Files.readString(Path.of(path), ISO_8859_1);
        } catch (NoSuchFileException | InvalidPathException e) {
            throw refused("there is no such file; correct the path");
        } catch (AccessDeniedException e) {
            throw refused("the user of this process may not read the file; change its owner");
        } catch (IOException e) {
            throw refused("can't read the file: " + e.getMessage());
        }
    }

    ConfigException refused(String reason) {
        return new ConfigException(prefix + "location=" + path + ": " + reason);
    }
}
