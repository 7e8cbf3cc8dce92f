package dev.millrace.connector.storage.source.config;

import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.NearestName;
import dev.millrace.rows.value.TimeFormat;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/** Reads the settings {@code fields} and {@code field.NAME.SETTING}. Each format defines which settings a field has. Immutable. */
public final class DeclaredFields {

    public static final String FIELDS = "fields";

    private static final Pattern OF_FIELD = Pattern.compile("(?s)field\\.(.+)\\.([a-z]+)");

    private final AbstractConfig settings;
    private final Set<String> given;

    /** @throws SettingException for a setting that no field has, or of a field that {@code fields} leaves out */
    public DeclaredFields(AbstractConfig settings, List<String> ofEachField) {
        this.settings = settings;
        this.given = settings.originals().keySet();
        for (String key : given) {
            if (key.startsWith("field.") && settings.typeOf(key) == null) {
                int last = key.lastIndexOf('.') + 1;
                String nearest = NearestName.among(
                                key,
                                ofEachField.stream()
                                        .map(key.substring(0, last)::concat)
                                        .toList())
                        .orElseThrow();
                throw new SettingException(
                        key,
                        "unknown; a field has the settings " + String.join(", ", ofEachField)
                                + "; the nearest to this one is " + nearest);
            }
        }
        forEachSetting(given, (key, name) -> {
            if (!listed().isEmpty() && !listed().contains(name)) {
                throw new SettingException(key, "'" + name + "' is not among fields=" + String.join(",", listed()));
            }
        });
        if (listed().stream().anyMatch(String::isBlank)) {
            throw new SettingException(FIELDS, "a name is missing before or after a comma");
        }
    }

    /** Returns the fields that a config names in any way. */
    public static Set<String> names(Map<String, String> config) {
        Set<String> names = new TreeSet<>();
        Stream.of(Objects.toString(config.get(FIELDS), "").split(",")).forEach(name -> names.add(name.strip()));
        forEachSetting(config.keySet(), (key, name) -> names.add(name));
        names.remove("");
        return names;
    }

    /** Passes on each key that is the setting of a field, with that field's name. */
    public static void forEachSetting(Set<String> keys, BiConsumer<String, String> action) {
        keys.stream()
                .map(OF_FIELD::matcher)
                .filter(Matcher::matches)
                .forEach(key -> action.accept(key.group(), key.group(1)));
    }

    public static String key(String field, String setting) {
        return "field." + field + "." + setting;
    }

    /** Returns the fields to read; empty for all. */
    public List<String> listed() {
        return settings.getList(FIELDS);
    }

    public boolean has(String field, String setting) {
        return given.contains(key(field, setting));
    }

    public @Nullable String text(String field, String setting) {
        return has(field, setting) ? settings.getString(key(field, setting)) : null;
    }

    public boolean isOptional(String field, boolean byDefault) {
        return has(field, "optional") ? settings.getBoolean(key(field, "optional")) : byDefault;
    }

    public @Nullable TimeFormat format(String field, ZoneId zone) {
        String formats = text(field, "format");
        return formats == null
                ? null
                : SettingValues.read(key(field, "format"), () -> TimeFormat.firstOf(TimeFormat.split(formats), zone));
    }
}
