package dev.millrace.connector.iceberg.catalog;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.contract.problem.Code;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Owns the connections to the stores of a catalog's tables. Tables with the same credentials share one. Thread-safe. */
final class Storage implements AutoCloseable {

    /** Our settings by Iceberg's properties. A catalog's value applies unless the user has given one. */
    private static final Map<String, String> ADDRESS = Map.of(
            "s3.endpoint",
            "store.url",
            "client.region",
            "s3.region",
            "s3.region",
            "s3.region",
            "s3.path-style-access",
            "s3.path.style.access.enabled");

    static final String KEY_ID = "aws.access.key.id";

    /** These apply together, unless the user has given a key. */
    private static final Map<String, String> CREDENTIALS = Map.of(
            "s3.access-key-id",
            KEY_ID,
            "s3.secret-access-key",
            "aws.secret.access.key",
            "s3.session-token",
            "aws.session.token");

    /** A catalog may hand out new credentials at each request, and the sink uses few at a time. */
    private static final int CONNECTIONS_MAX = 32;

    private final Map<String, String> given;
    private final Cache<Map<String, String>, Stores> connections = Caffeine.newBuilder()
            .expireAfterAccess(Duration.ofHours(1))
            .maximumSize(CONNECTIONS_MAX)
            .executor(Runnable::run)
            .<Map<String, String>, Stores>removalListener(
                    (settings, stores, cause) -> requireNonNull(stores).close())
            .build();

    Storage(Map<String, String> given) {
        this.given = given;
    }

    /** @param properties those of the catalog for the file's table */
    Location locate(String url, Map<String, String> properties) {
        Map<String, String> settings = new HashMap<>(given);
        BiConsumer<String, String> take =
                (property, setting) -> settings.computeIfAbsent(setting, missing -> properties.get(property));
        ADDRESS.forEach(take);
        if (!given.containsKey(KEY_ID)) {
            CREDENTIALS.forEach(take);
        }
        String path = url.replaceFirst("^file:/+", "/").replaceFirst("^s3[an]:", "s3:");
        if (!path.startsWith("/") && !path.startsWith("s3://")) {
            throw Code.TABLE_MISMATCH.error(
                    "{} is neither an absolute path nor in S3; choose a warehouse that is", url);
        }
        return connections
                .get(settings, own -> new Stores(new AbstractConfig(Stores.define(new ConfigDef()), own, false)))
                .parse(path);
    }

    @Override
    public void close() {
        connections.invalidateAll();
    }
}
