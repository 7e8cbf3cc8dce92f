package dev.millrace.connector.jdbc.postgres.log;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings that change the text of a value. All readings fix them, so the log, lookups and loads agree whatever a database or role has set.
 *
 * <p>The driver fixes DateStyle and client_encoding, and the dialect fixes TimeZone. Two settings stay, since they are part of the meaning. Another
 * lc_monetary would turn 1,234 yen into $12.34. Another search_path, which shortens a regclass, would hide the operators of a key such as citext.
 */
public final class TextSettings {

    private record Setting(String name, String value, boolean changesQueries) {}

    private static final List<Setting> ALL = List.of(
            new Setting("extra_float_digits", "3", false),
            new Setting("IntervalStyle", "postgres", true),
            new Setting("bytea_output", "hex", true),
            new Setting("quote_all_identifiers", "off", true));

    /** Statements without a result, for one transaction. */
    static final String SET_LOCAL = ALL.stream()
            .map(setting -> "SET LOCAL %s = '%s'; ".formatted(setting.name, setting.value))
            .collect(Collectors.joining());

    private TextSettings() {}

    /**
     * Returns rows of name and value for a VALUES list.
     *
     * @param forUsersQuery whether to leave out those that would change a query's literals and casts
     */
    public static String rows(boolean forUsersQuery) {
        return ALL.stream()
                .filter(setting -> !(forUsersQuery && setting.changesQueries))
                .map(setting -> "('%s', '%s')".formatted(setting.name, setting.value))
                .collect(Collectors.joining(", "));
    }

    /** Returns a query that applies such rows to its transaction, as far as the server has their settings. */
    public static String applyLocally(String rows) {
        return "SELECT set_config(name, value, true) FROM (VALUES " + rows
                + ") s (name, value) WHERE current_setting(name, true) <> value";
    }
}
