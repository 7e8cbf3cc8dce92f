package dev.millrace.connector.files.source.json;

import dev.millrace.connector.files.source.json.frame.FramePosition;
import dev.millrace.connector.files.source.json.frame.FrameReader;
import dev.millrace.connector.files.source.json.frame.RecordFrames;
import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.source.format.RecordKey;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.text.FileEncoding;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.document.DeclaredType;
import dev.millrace.rows.connect.document.RecordDecoder;
import dev.millrace.rows.connect.document.SelectedFields;
import dev.millrace.rows.connect.document.TypeRules;
import dev.millrace.rows.value.TimeFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** The settings of the JSON Lines source, with the names of the CSV source. Immutable. */
public final class JsonSettings {

    public static final String FILE_NAMES = "(?i).*\\.(jsonl|ndjson|json)(\\.gz|\\.zst)?";
    private static final String RECORDS_FIELD = "json.records.field";
    public static final String STRUCT_FIELDS = "json.struct.fields";
    public static final String MIXED_VALUES = "json.mixed.values";
    private static final String ROW_MAX_BYTES = "row.max.bytes";

    private final AbstractConfig settings;
    private final SourceConfig files;
    private final DeclaredFields fields;
    private final Map<String, DeclaredType> declared = new HashMap<>();

    JsonSettings(Map<String, String> given) {
        settings = new AbstractConfig(definition(given), given, false);
        files = new SourceConfig(settings);
        fields = new DeclaredFields(settings, List.of("type", "format", "path", "optional", "default"));
        DeclaredFields.forEachSetting(given.keySet(), (key, name) -> {
            if (fields.listed().isEmpty() && !key.endsWith(".type") && !key.endsWith(".format")) {
                throw new SettingException(key, "add '" + name + "' to fields, which lists all fields to read");
            }
        });
        for (String name : DeclaredFields.names(given)) {
            declared.put(name, SettingValues.read(DeclaredFields.key(name, "type"), () -> type(name)));
        }
    }

    /** Returns the settings, with those of each field that a config names. */
    public static ConfigDef definition(Map<String, String> given) {
        ConfigDef definition = RecordKey.define(FileSettings.definition(FILE_NAMES))
                .define(
                        DeclaredFields.FIELDS,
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
        for (String name : DeclaredFields.names(given)) {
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

    private DeclaredType type(String field) {
        TimeFormat time = fields.format(field, ZoneOffset.UTC);
        String name = Objects.requireNonNullElse(fields.text(field, "type"), time == null ? "string" : "timestamp");
        SchemaBuilder schema = TypeNames.builder(name.toLowerCase(Locale.ROOT));
        return new DeclaredType((fields.isOptional(field, true) ? schema.optional() : schema).build(), time);
    }

    /** Returns null if all fields are read. */
    @Nullable
    RecordDecoder selectedFields() {
        List<SelectedFields.Selection> selections =
                fields.listed().stream().distinct().map(this::selection).toList();
        return selections.isEmpty() ? null : new SelectedFields(selections);
    }

    private SelectedFields.Selection selection(String name) {
        DeclaredType type = Objects.requireNonNull(declared.get(name));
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

    /** Opens the records of a file from a position, or from its beginning if that is null. */
    RecordFrames frames(SourceFile file, @Nullable FramePosition position) throws IOException {
        FileEncoding encoding = file.encoding(StandardCharsets.UTF_8);
        FramePosition from = position == null ? new FramePosition(encoding.textOffset(), 0, false, 0) : position;
        var rules = new FrameReader.Rules(
                settings.getInt(ROW_MAX_BYTES),
                file.endIsFinal(),
                files.onMalformedRow() != MalformedRows.FAIL,
                settings.getString(RECORDS_FIELD));
        return new RecordFrames(new FrameReader(file.bytes().from(from.offset()), encoding.charset(), from, rules));
    }
}
