package dev.millrace.connector.files.source.json;

import dev.millrace.connector.files.source.RecordKey;
import dev.millrace.connector.files.source.json.type.DeclaredType;
import dev.millrace.connector.files.source.json.type.RecordDecoder;
import dev.millrace.connector.files.source.json.type.SelectedFields;
import dev.millrace.connector.files.source.json.type.TypeRules;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.text.TimeFormat;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.TypeNames;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** The settings of the JSON Lines source, with the names of the CSV source. Immutable. */
public final class JsonSettings {

    private static final String FIELDS = "fields";
    private static final String RECORDS_FIELD = "json.records.field";
    private static final String STRUCT_FIELDS = "json.struct.fields";
    private static final String MIXED_VALUES = "json.mixed.values";
    private static final String ROW_MAX_BYTES = "row.max.bytes";
    private static final Pattern OF_FIELD = Pattern.compile("(?s)field\\.(.+)\\.(type|format|path|optional|default)");

    private final AbstractConfig settings;
    private final SourceConfig files;
    private final Map<String, DeclaredType> declared = new HashMap<>();

    JsonSettings(Map<String, String> given) {
        settings = new AbstractConfig(definition(given), given, false);
        files = new SourceConfig(settings);
        given.keySet().stream().filter(key -> key.startsWith("field.")).forEach(this::requireUsed);
        fieldNames(given).forEach(name -> declared.put(name, type("field." + name + ".")));
    }

    /** Returns the settings, with those of each field that a config names. */
    public static ConfigDef definition(Map<String, String> given) {
        ConfigDef definition = RecordKey.define(FileSettings.definition("(?i).*\\.(jsonl|ndjson|json)(\\.gz|\\.zst)?"))
                .define(
                        FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        Importance.MEDIUM,
                        "The fields of the record, in order; they are text unless they have a type. When empty, all fields are read, with detected types.")
                .define(
                        RECORDS_FIELD,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The field of an envelope that has a record, or an array of records. An object without it is a record itself.")
                .define(
                        STRUCT_FIELDS,
                        ConfigDef.Type.LIST,
                        null,
                        Importance.LOW,
                        "The fields whose objects are structs, or *. Other objects have the type json, and stay as they are written. If it is set, a struct that adds a name to an object warns.")
                .define(
                        MIXED_VALUES,
                        ConfigDef.Type.STRING,
                        "json",
                        ConfigDef.ValidString.in("json", "string"),
                        Importance.LOW,
                        "The type of a field at the top that has numbers or booleans among its text: json, or string.")
                .define(
                        ROW_MAX_BYTES,
                        ConfigDef.Type.INT,
                        1 << 20,
                        ConfigDef.Range.between(2, 1 << 28),
                        Importance.LOW,
                        "The largest size of a record in bytes. A longer one is malformed.");
        for (String name : fieldNames(given)) {
            String prefix = "field." + name + ".";
            definition
                    .define(
                            prefix + "type",
                            ConfigDef.Type.STRING,
                            null,
                            Importance.MEDIUM,
                            "One of: " + TypeNames.ALL + ". Without fields, user.id names a nested field.")
                    .define(
                            prefix + "format",
                            ConfigDef.Type.STRING,
                            null,
                            Importance.MEDIUM,
                            "The format of a time: epoch-ms, epoch-s, snowflake, iso-8601, or a pattern; of several, the first that fits. The type is then timestamp by default.")
                    .define(
                            prefix + "path",
                            ConfigDef.Type.LIST,
                            List.of(),
                            Importance.MEDIUM,
                            "With fields, the places of the value, such as user.name; the first that is not null counts. By default the field's name.")
                    .define(
                            prefix + "optional",
                            ConfigDef.Type.BOOLEAN,
                            true,
                            Importance.LOW,
                            "With fields, whether the value may be null or missing.")
                    .define(
                            prefix + "default",
                            ConfigDef.Type.STRING,
                            null,
                            Importance.LOW,
                            "With fields, the value in place of a null or missing one.");
        }
        return definition;
    }

    private static Set<String> fieldNames(Map<String, String> given) {
        return Stream.concat(
                        Stream.of(Objects.toString(given.get(FIELDS), "").split(","))
                                .map(String::strip),
                        given.keySet().stream()
                                .map(OF_FIELD::matcher)
                                .filter(Matcher::matches)
                                .map(key -> key.group(1)))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void requireUsed(String key) {
        Matcher parts = OF_FIELD.matcher(key);
        if (!parts.matches()) {
            throw new SettingException(
                    key, "unknown; a field has the settings type, format, path, optional and default");
        }
        List<String> selected = settings.getList(FIELDS);
        if (selected.isEmpty() ? !parts.group(2).matches("type|format") : !selected.contains(parts.group(1))) {
            throw new SettingException(key, "add '" + parts.group(1) + "' to fields, which lists all fields to read");
        }
    }

    private DeclaredType type(String prefix) {
        TimeFormat time = format(prefix + "format");
        String name =
                Objects.requireNonNullElse(settings.getString(prefix + "type"), time == null ? "string" : "timestamp");
        try {
            SchemaBuilder schema = TypeNames.builder(name.toLowerCase(Locale.ROOT));
            return new DeclaredType(
                    (settings.getBoolean(prefix + "optional") ? schema.optional() : schema).build(), time);
        } catch (IllegalArgumentException e) {
            throw new SettingException(prefix + "type", String.valueOf(e.getMessage()));
        }
    }

    private @Nullable TimeFormat format(String setting) {
        String formats = settings.getString(setting);
        try {
            return formats == null ? null : TimeFormat.firstOf(TimeFormat.split(formats), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    setting, "is neither epoch-ms, epoch-s, snowflake, iso-8601 nor a pattern: " + e.getMessage());
        }
    }

    /** Returns null if all fields are read. */
    @Nullable
    RecordDecoder selectedFields() {
        List<SelectedFields.Selection> selections = settings.getList(FIELDS).stream()
                .distinct()
                .map(this::selection)
                .toList();
        return selections.isEmpty() ? null : new SelectedFields(selections);
    }

    private SelectedFields.Selection selection(String name) {
        DeclaredType type = declared.get(name);
        if (type == null) {
            throw new SettingException(FIELDS, "a name is missing before or after a comma");
        }
        List<String> paths = settings.getList("field." + name + ".path");
        String fallback = settings.getString("field." + name + ".default");
        try {
            return new SelectedFields.Selection(
                    name,
                    paths.isEmpty() ? List.of(name) : paths,
                    type,
                    fallback == null ? null : type.convert(fallback));
        } catch (ValueException e) {
            throw new SettingException("field." + name + ".default", e.reason());
        }
    }

    /** A user who sets malformed records aside wants the types to stay, and so may one who has chosen none of these rules. */
    TypeRules typeRules() {
        List<String> structFields = settings.getList(STRUCT_FIELDS);
        boolean mixesAsText = settings.getString(MIXED_VALUES).equals("string");
        return new TypeRules(
                declared,
                structFields,
                mixesAsText,
                (mixesAsText || structFields != null) && files().onMalformedRow() == MalformedRows.FAIL);
    }

    SourceConfig files() {
        return files;
    }

    KeyShape key() {
        return RecordKey.of(settings);
    }

    int rowBytesMax() {
        return settings.getInt(ROW_MAX_BYTES);
    }

    @Nullable
    String recordsField() {
        return settings.getString(RECORDS_FIELD);
    }
}
