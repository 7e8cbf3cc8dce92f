package dev.millrace.connector.iceberg.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.iceberg.config.CatalogConfig;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the folder of a new table. The usual one may belong to a renamed table, or to one of another catalog.
 * In a shared folder, other engines would take each table's files for orphans of the other.
 */
record TableFolders(JdbcCatalog catalog, CatalogConfig config, Storage storage) {

    /** Names the folder's catalog, since a dropped table leaves the same files as a live one of another catalog. */
    private static final String CLAIM = "metadata/millrace-catalog.text";

    /** Returns the first free one of {@code orders}, {@code orders-2} and so on. */
    String claim(TableIdentifier table, String usual) throws IOException {
        String obstacle = obstacle(table, locate(usual));
        String free = usual;
        if (obstacle != null) {
            int number = 2;
            do {
                free = usual + "-" + number++;
            } while (obstacle(table, locate(free)) != null);
            Code.TABLE_MISMATCH.warn(
                    "The new table {} gets the folder {}, since {}; give the new folder to readers that don't use the catalog.",
                    table.name(),
                    free,
                    obstacle);
        }
        Location folder = locate(free);
        // The files are looked at first, since another sink writes its claim before its files.
        if (hasVersions(folder) && !folder.resolve(CLAIM).exists() && !catalog.tableExists(table)) {
            Code.TABLE_MISMATCH.warn(
                    "The folder {} of the new table has files of a dropped table, or of one in another catalog; give each catalog its own {iceberg.warehouse}.",
                    free);
        }
        folder.resolve(CLAIM).write(new ByteArrayInputStream(ownClaim().getBytes(UTF_8)));
        return free;
    }

    private static boolean hasVersions(Location folder) throws IOException {
        return folder.resolve("metadata").children().stream()
                .anyMatch(file -> file.name().endsWith(".metadata.json"));
    }

    /** Returns the reason why a table can't have a folder, or null if it can. */
    private @Nullable String obstacle(TableIdentifier table, Location folder) throws IOException {
        if (!folder.exists()) {
            return null;
        }
        if (folder.resolve(CLAIM).exists()) {
            try (InputStream text =
                    Channels.newInputStream(folder.resolve(CLAIM).open())) {
                String claim = new String(text.readAllBytes(), UTF_8);
                if (!claim.equals(ownClaim())) {
                    return "the catalog " + claim + " has the usual one";
                }
            }
        }
        String doubt = null;
        for (TableIdentifier other : tablesBelow(Namespace.empty()).toList()) {
            try {
                // Another sink may have been first to create this very table.
                if (!other.equals(table)
                        && locate(catalog.loadTable(other).location()).equals(folder)) {
                    return "table " + other + " has the usual one";
                }
            } catch (NoSuchTableException | ProblemException elsewhere) {
                // It was just dropped, or is in a kind of store that the sink can't write.
            } catch (RuntimeException e) {
                if (Failures.isTransient(e)) {
                    throw e;
                }
                doubt = "table " + other + " can't be read and may have the usual one";
            }
        }
        return doubt;
    }

    private Stream<TableIdentifier> tablesBelow(Namespace parent) {
        return catalog.listNamespaces(parent).stream()
                .flatMap(child -> Stream.concat(catalog.listTables(child).stream(), tablesBelow(child)));
    }

    private String ownClaim() {
        return config.catalogName() + " in " + config.catalogAddress();
    }

    private Location locate(String url) {
        return storage.locate(url, config.catalogProperties());
    }
}
