package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.NearestName;
import java.util.List;
import java.util.Map;

/** Checks the names of the settings {@code field.NAME.SETTING}. */
final class FieldNames {

    private FieldNames() {}

    /**
     * Requires that each setting exists, and that its field is declared where any is.
     *
     * @throws SettingException naming the nearest setting
     */
    static void requireKnownSettings(Map<String, String> given, List<String> declared) {
        var known = CsvSourceSettings.definition(given).configKeys();
        for (String key : given.keySet()) {
            if (!key.startsWith("field.")) {
                continue;
            }
            if (!known.containsKey(key)) {
                throw new SettingException(
                        key,
                        "unknown; a field has the settings " + String.join(", ", CsvSourceSettings.OF_FIELDS)
                                + "; the nearest to this one is " + nearest(key));
            }
            var matcher = CsvSourceSettings.FIELD_SETTING.matcher(key);
            if (matcher.matches() && !declared.isEmpty() && !declared.contains(matcher.group(1))) {
                throw new SettingException(
                        key, "'" + matcher.group(1) + "' is not among fields=" + String.join(",", declared));
            }
        }
    }

    /** @throws SettingException for a setting of a field that is not one of these columns, in any letter case */
    static void requireAmong(Map<String, String> given, List<String> columns) {
        for (String key : given.keySet()) {
            var matcher = CsvSourceSettings.FIELD_SETTING.matcher(key);
            if (matcher.matches() && columns.stream().noneMatch(matcher.group(1)::equalsIgnoreCase)) {
                throw new SettingException(
                        key,
                        "there is no field '" + matcher.group(1) + "'; choose among " + String.join(", ", columns));
            }
        }
    }

    /** Returns the setting with the smallest distance. */
    private static String nearest(String key) {
        String prefix = key.substring(0, key.lastIndexOf('.') + 1);
        return NearestName.among(
                        key,
                        CsvSourceSettings.OF_FIELDS.stream()
                                .map(setting -> prefix + setting)
                                .toList())
                .orElseThrow();
    }
}
