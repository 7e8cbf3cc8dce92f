package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Place;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the key {@code url} of a database. */
final class DatabaseUrl {

    static final String SETTING = "connection.url";

    private static final Pattern SCHEMA = Pattern.compile("(?i)[?&;](?:current)?schema=([^&;]*)");

    private DatabaseUrl() {}

    /** Sets the connector's URL. */
    static void set(Draft draft) {
        String url = draft.endpoint().url();
        Place place = draft.endpoint().at("url");
        if (url != null) {
            draft.set(SETTING, resolve(url, draft.directory(), place), place);
        } else if (!draft.isGiven(SETTING)) {
            throw place.error("is missing: name the database, as in jdbc:postgresql://localhost/shop");
        }
    }

    /** Returns the URL with an absolute path for the file of an embedded database. */
    private static String resolve(String url, Path directory, Place place) {
        EmbeddedUrl embedded = EmbeddedUrl.of(url);
        if (embedded == null) {
            return url;
        }
        String file = FilePath.resolve(embedded.spelling(directory), embedded.file(), place);
        if (file.indexOf(embedded.separator()) >= 0) {
            throw place.error(
                    "the database's folder has a '" + embedded.separator() + "' in its name: rename the folder");
        }
        return embedded.withFile(file).text();
    }

    /** Returns whether two connectors have the same database and default schema, whatever their logins are. */
    static boolean isSame(Map<String, String> one, Map<String, String> other) {
        return isSameDatabase(one, other) && schema(one).equals(schema(other));
    }

    static boolean isSameDatabase(Map<String, String> one, Map<String, String> other) {
        return database(one).equals(database(other));
    }

    private static String database(Map<String, String> config) {
        return config.getOrDefault(SETTING, "").split("[?;]", 2)[0].replace(":file:", ":");
    }

    /** Returns the default schema that a connector's URL names; empty without one. */
    static String schema(Map<String, String> config) {
        Matcher schema = SCHEMA.matcher(config.getOrDefault(SETTING, ""));
        return schema.find() ? schema.group(1) : "";
    }
}
