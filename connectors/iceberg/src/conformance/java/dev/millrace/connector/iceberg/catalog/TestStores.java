package dev.millrace.connector.iceberg.catalog;

import java.util.Map;
import org.apache.iceberg.io.FileIO;

/** Gives the server of a catalog access to its files. */
public final class TestStores {

    private TestStores() {}

    public static FileIO of(Map<String, String> properties) {
        return new StoreIO(new Storage(Map.of()), properties);
    }
}
