package dev.millrace.connector.iceberg.config;

import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.contract.end.Topics;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/** The checked settings of a sink. Immutable. */
public final class SinkConfig {

    /** See {@link SinkSettings#EXISTING_ROWS}. */
    public enum ExistingRows {
        CHECK,
        KEEP,
        REPLACE
    }

    private static final Pattern CATALOG_URL = Pattern.compile("jdbc:.+|https?://[^/@\\s]+(/\\S*)?");

    private final AbstractConfig settings;
    private final @Nullable String warehouse;
    private final @Nullable Path embeddedCatalog;
    private final String catalogUrl;
    private final List<PartitionTerm> partition;

    /** @throws org.apache.kafka.common.config.ConfigException in one line, when a setting is wrong */
    public SinkConfig(Map<String, String> given) {
        settings = new AbstractConfig(SinkSettings.definition(), given, false);
        partition = PartitionTerm.parseList(settings.getString(SinkSettings.PARTITION));
        String url = SettingValues.text(settings, SinkSettings.CATALOG_URL);
        if (url != null && !CATALOG_URL.matcher(url).matches()) {
            throw SettingException.of(
                    SinkSettings.CATALOG_URL,
                    "is no catalog; write a JDBC URL, or the https:// URL of a REST catalog without a login");
        }
        Location folder = folderIn(settings);
        if (folder == null && (url == null || url.startsWith("jdbc:"))) {
            throw SettingException.of(SinkSettings.WAREHOUSE, "is missing: name a folder, or s3://BUCKET/PATH");
        }
        if (folder != null && folder.isRemote() && url == null) {
            throw SettingException.of(
                    SinkSettings.WAREHOUSE,
                    "a bucket can't hold the catalog; name a JDBC or REST catalog with the key catalog, or the setting iceberg.catalog.url");
        }
        warehouse = folder == null ? null : (folder.isRemote() ? "" : "file://") + folder;
        embeddedCatalog = url == null ? Path.of(String.valueOf(folder), "catalog.db") : null;
        catalogUrl = url == null ? "jdbc:sqlite:" + embeddedCatalog : url;
    }

    private static @Nullable Location folderIn(AbstractConfig settings) {
        String text = SettingValues.text(settings, SinkSettings.WAREHOUSE);
        try (var stores = new Stores(settings)) {
            Location folder = text == null ? null : stores.locate(SinkSettings.WAREHOUSE, text);
            if (folder != null && folder.toString().matches("(?s).*[?#].*")) {
                throw SettingException.of(
                        SinkSettings.WAREHOUSE,
                        "has ? or #, at which readers cut the paths of files; choose another folder");
            }
            return folder;
        }
    }

    /** Returns the connector's name, under which tables store its offsets. */
    public String sink() {
        return String.valueOf(settings.originals().get("name"));
    }

    /** Returns the URL of the folder for new tables. */
    public @Nullable String warehouse() {
        return warehouse;
    }

    /** Returns the catalog's file, unless the user has named a catalog. */
    public @Nullable Path embeddedCatalog() {
        return embeddedCatalog;
    }

    public String catalogUrl() {
        return catalogUrl;
    }

    /** Returns the catalog's URL without the parts that may have a password. */
    public String catalogAddress() {
        return catalogUrl.replaceFirst("[?;].*", "").replaceFirst("//.*@", "//");
    }

    public String catalogName() {
        return settings.getString(SinkSettings.CATALOG_NAME);
    }

    public Map<String, String> catalogProperties() {
        return withPrefix(SinkSettings.CATALOG_PREFIX);
    }

    public Map<String, String> tableProperties() {
        return withPrefix(SinkSettings.PROPERTY_PREFIX);
    }

    /** Returns a new map with all settings that the user has given. */
    public Map<String, String> given() {
        return withPrefix("");
    }

    private Map<String, String> withPrefix(String prefix) {
        Map<String, String> found = new HashMap<>();
        settings.originalsWithPrefix(prefix)
                .forEach((name, value) -> found.compute(name, (same, old) -> Objects.toString(value, null)));
        return found;
    }

    public String namespace() {
        return settings.getString(SinkSettings.NAMESPACE);
    }

    /** Returns the table for all records, if the user has named one. */
    public @Nullable String onlyTable() {
        String name = SettingValues.text(settings, SinkSettings.TABLE);
        return name == null ? null : asTableName(name);
    }

    public String tableOf(String topic) {
        return Objects.requireNonNullElseGet(onlyTable(), () -> asTableName(topic));
    }

    /** Catalogs make a folder of the name, and readers take a dot for the end of a namespace. */
    private static String asTableName(String text) {
        return text.replaceAll("[^\\p{L}\\p{N}_-]", "_");
    }

    public List<PartitionTerm> partition() {
        return partition;
    }

    public long commitIntervalMs() {
        return settings.getLong(SinkSettings.COMMIT_MS);
    }

    /** Returns whether a topic has all rows of its table, as that of a mirror or a view does. */
    public boolean ownsTable(String topic) {
        return settings.getList(SinkSettings.TABLE_TOPICS).stream()
                .map(Topics::glob)
                .anyMatch(topic::matches);
    }

    public ExistingRows existingRows() {
        return SettingValues.choice(settings, SinkSettings.EXISTING_ROWS, ExistingRows.class);
    }

    public boolean refillsLostTables() {
        return settings.getString(SinkSettings.OFFSET_RESET).equals("earliest");
    }

    public boolean keepsHistory() {
        return settings.getBoolean(History.ENABLE);
    }

    public boolean maintains() {
        return settings.getBoolean(SinkSettings.MAINTENANCE);
    }

    public DecimalTypes decimals() {
        return new DecimalTypes(
                settings.getInt(SinkSettings.DECIMAL_SCALE),
                settings.getString(SinkSettings.DECIMAL_FORMAT).equals("string"));
    }
}
