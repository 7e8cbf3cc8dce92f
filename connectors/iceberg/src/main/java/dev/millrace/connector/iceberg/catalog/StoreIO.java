package dev.millrace.connector.iceberg.catalog;

import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.StorageCredential;
import org.apache.iceberg.io.SupportsStorageCredentials;

/** Gives Iceberg its files through our stores, so it needs neither Hadoop nor its own module for AWS. Thread-safe. */
public final class StoreIO implements FileIO, SupportsStorageCredentials {

    private final transient Storage storage;
    private final Map<String, String> properties;
    private volatile List<StorageCredential> credentials = List.of();

    StoreIO(Storage storage, Map<String, String> properties) {
        this.storage = storage;
        this.properties = properties;
    }

    /** Returns a file or folder, with the credentials for the longest prefix of its URL. */
    public Location locate(String url) {
        Map<String, String> all = new HashMap<>(properties);
        credentials.stream()
                .filter(each -> url.startsWith(each.prefix()))
                .max(Comparator.comparingInt(each -> each.prefix().length()))
                .ifPresent(best -> all.putAll(best.config()));
        return storage.locate(url, all);
    }

    @Override
    public InputFile newInputFile(String url) {
        return new StoreFile(url, locate(url));
    }

    @Override
    public OutputFile newOutputFile(String url) {
        return new StoreFile(url, locate(url));
    }

    @Override
    public void deleteFile(String url) {
        try {
            locate(url).deleteIfExists();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Map<String, String> properties() {
        return properties;
    }

    @Override
    public void setCredentials(List<StorageCredential> vended) {
        credentials = List.copyOf(vended);
    }

    @Override
    public List<StorageCredential> credentials() {
        return credentials;
    }
}
