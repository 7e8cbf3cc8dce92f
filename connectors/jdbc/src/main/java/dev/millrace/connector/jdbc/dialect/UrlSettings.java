package dev.millrace.connector.jdbc.dialect;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a URL whose settings follow a question mark, as those of PostgreSQL, MySQL, MariaDB and SQLite do.
 *
 * @param database everything before the question mark, without user and password
 * @param credentials {@code user} and {@code password} from before the host, if any
 */
public record UrlSettings(String database, Map<String, String> credentials, List<Setting> settings) {

    /**
     * A setting.
     *
     * @param written as it stands in the URL
     */
    public record Setting(String written, String name, String value) {}

    private static final Set<String> CREDENTIALS = Set.of("user", "password");

    /** @param decodes whether the driver reads percent signs as URLs have them */
    public static UrlSettings of(String url, boolean decodes) {
        int question = url.indexOf('?');
        String database = question < 0 ? url : url.substring(0, question);
        List<Setting> settings = new ArrayList<>();
        if (question >= 0) {
            for (String written : url.substring(question + 1).split("&")) {
                String[] sides = written.split("=", 2);
                String value = sides.length > 1 ? sides[1] : "";
                settings.add(new Setting(written, sides[0], decodes ? decoded(value) : value));
            }
        }
        Map<String, String> credentials = new HashMap<>();
        int host = database.indexOf("//") + 2;
        int slash = database.indexOf('/', host);
        int at = database.lastIndexOf('@', slash < 0 ? database.length() : slash);
        if (host >= 2 && at >= host) {
            String[] user = database.substring(host, at).split(":", 2);
            credentials.put("user", decoded(user[0]));
            if (user.length > 1) {
                credentials.put("password", decoded(user[1]));
            }
            database = database.substring(0, host) + database.substring(at + 1);
        }
        return new UrlSettings(database, credentials, settings);
    }

    public static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text; // The driver reports it.
        }
    }

    /**
     * Connects with these properties where the URL does not set them. User and password move from the URL to the
     * properties, since drivers log URLs.
     */
    public Connection connect(Login login, Driver driver, Map<String, String> properties) throws SQLException {
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(credentials);
        for (Setting setting : settings) {
            all.keySet().removeIf(setting.name()::equalsIgnoreCase);
            if (isCredential(setting)) {
                all.put(setting.name().toLowerCase(Locale.ROOT), setting.value());
            }
        }
        String kept = settings.stream()
                .filter(setting -> !isCredential(setting))
                .map(Setting::written)
                .collect(Collectors.joining("&"));
        return login.open(driver, kept.isEmpty() ? database : database + "?" + kept, all);
    }

    private static boolean isCredential(Setting setting) {
        return CREDENTIALS.contains(setting.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the first of these settings in the URL, or null. Some drivers also read settings between the host's
     * parentheses, so the search covers the whole URL.
     *
     * @param names in lower case
     */
    public static @Nullable String first(Set<String> names, String url) {
        String text = decoded(decoded(url)).toLowerCase(Locale.ROOT).replaceAll("\\s", "");
        return names.stream()
                .filter(name -> text.matches("(?s).*[^a-z]" + java.util.regex.Pattern.quote(name) + "([=&,)].*|$)"))
                .findFirst()
                .orElse(null);
    }
}
