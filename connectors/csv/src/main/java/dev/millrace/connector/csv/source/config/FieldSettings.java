package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.source.row.FieldSpec;
import dev.millrace.connector.csv.source.row.FieldType;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.storage.text.NumberSymbols;
import dev.millrace.connector.storage.text.TimeFormat;
import dev.millrace.connector.support.SettingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Field;
import org.jspecify.annotations.Nullable;

/** Reads the fields of the record from the settings. Immutable. */
final class FieldSettings {

    private final AbstractConfig settings;
    private final Map<String, String> given;
    private final TimeSettings times;
    private final boolean nullsByDefault;

    /**
     * Creates the fields.
     *
     * @param given the settings as the user wrote them
     * @param hasNulls whether the rows distinguish null from empty text
     */
    FieldSettings(AbstractConfig settings, Map<String, String> given, TimeSettings times, boolean hasNulls) {
        this.settings = settings;
        this.given = given;
        this.times = times;
        this.nullsByDefault = hasNulls || settings.getString(CsvSourceSettings.NULL_VALUE) != null;
        FieldNames.requireKnownSettings(given, settings.getList(CsvSourceSettings.FIELDS));
        for (String name : settings.getList(CsvSourceSettings.FIELDS)) {
            if (name.isBlank()) {
                throw new SettingException(CsvSourceSettings.FIELDS, "a name is missing before or after a comma");
            }
            declared(name, name, null);
        }
    }

    /**
     * Returns the fields for a file with these columns, without a schema.
     *
     * @param types found in the file; for fields without a type
     */
    List<FieldSpec> ofColumns(ColumnNames columns, Map<String, FoundType> types) {
        List<String> names = settings.getList(CsvSourceSettings.FIELDS);
        List<FieldSpec> specs = new ArrayList<>();
        for (String name : names) {
            String column = settings.getString("field." + name + ".column");
            int index = columns.indexOf(column == null ? name : column);
            specs.add(declared(
                    name, name, index < 0 ? null : types.get(columns.names().get(index))));
        }
        for (String name : names.isEmpty() ? columns.names() : List.<String>of()) {
            specs.add(undeclared(name, columns, types.get(name)));
        }
        return specs;
    }

    /** Returns the field for a column that {@code fields} does not name. It may have settings too. */
    private FieldSpec undeclared(String column, ColumnNames columns, @Nullable FoundType found) {
        Set<String> withSettings = CsvSourceSettings.fieldNames(given);
        if (withSettings.contains(column)) {
            return declared(column, column, found);
        }
        int index = columns.indexOf(column);
        for (String name : withSettings) {
            if (columns.indexOf(name) == index) {
                return declared(column, name, found);
            }
        }
        if (found == null) {
            return new FieldSpec(column, column, FieldType.STRING, nullsByDefault, null, "", nullsByDefault);
        }
        FieldType type = found.fieldType(column, times.zone(), numberSymbols(""), setsNumberFormat());
        return new FieldSpec(
                column, column, type, nullsByDefault || isNullWhenEmpty(column, type), null, "", nullsByDefault);
    }

    /**
     * Returns a field.
     *
     * @param settingsName the name in the field's settings, which may differ in case
     * @param found the type of its column in the file; null when types are not looked for
     */
    private FieldSpec declared(String name, String settingsName, @Nullable FoundType found) {
        String prefix = "field." + settingsName + ".";
        String column = settings.getString(prefix + "column");
        Boolean optional = settings.getBoolean(prefix + "optional");
        boolean hasType = given.containsKey(prefix + "type") || given.containsKey(prefix + "format");
        FieldType type = found == null || hasType
                ? type(prefix, settings.getString(prefix + "type"))
                : found.fieldType(
                        settingsName,
                        times.zone(),
                        numberSymbols(prefix),
                        setsNumberFormat(column == null ? name : column));
        FieldSpec spec = new FieldSpec(
                name,
                column == null ? name : column,
                type,
                optional == null ? nullsByDefault || isNullWhenEmpty(name, type) : optional,
                settings.getString(prefix + "default"),
                settings.getString(prefix + "strip"),
                nullsByDefault);
        if (spec.column().isEmpty() && spec.defaultText() == null && !(optional == null ? nullsByDefault : optional)) {
            throw new SettingException(
                    prefix + "column",
                    "without a column, the field needs " + prefix + "default or " + prefix + "optional=true");
        }
        return spec;
    }

    /** Returns the field of a given schema. Its settings can name another column and say how values are written. */
    FieldSpec ofSchema(Field field, ColumnNames columns) {
        boolean mayBeNull = field.schema().isOptional() || field.schema().defaultValue() != null;
        boolean hasSettings = CsvSourceSettings.fieldNames(given).contains(field.name());
        String prefix = hasSettings ? "field." + field.name() + "." : "";
        String named = hasSettings ? settings.getString(prefix + "column") : null;
        String column = named == null ? field.name() : named;
        return new FieldSpec(
                field.name(),
                mayBeNull && columns.indexOf(column) < 0 ? "" : column,
                type(prefix, RecordSchemas.typeName(field)).withSchema(field.schema()),
                mayBeNull,
                hasSettings ? settings.getString(prefix + "default") : null,
                hasSettings ? settings.getString(prefix + "strip") : "",
                nullsByDefault);
    }

    /**
     * Returns a type.
     *
     * @param prefix of the field's settings; empty when it has none
     */
    private FieldType type(String prefix, String type) {
        String format = prefix.isEmpty() ? null : settings.getString(prefix + "format");
        TimeFormat time = null;
        if (format != null) {
            time = times.format(prefix + "format", format);
        } else if (FieldType.needsFormat(type)) {
            time = times.format();
        }
        try {
            return FieldType.of(type, time, numberSymbols(prefix));
        } catch (IllegalArgumentException e) {
            throw new SettingException(prefix + "type", String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a field reads a column, and the settings leave its type open. */
    boolean leavesTypeOpen(String column) {
        boolean isRead = !fieldsOf(column).isEmpty()
                || settings.getList(CsvSourceSettings.FIELDS).isEmpty();
        return isRead && !sets(column, "type");
    }

    /** Returns whether the settings leave the format of numbers open too. */
    boolean leavesNumbersOpen(String column) {
        return leavesTypeOpen(column) && !setsNumberFormat();
    }

    boolean setsNumberFormat(String column) {
        return setsNumberFormat() || sets(column, "decimal") || sets(column, "thousands");
    }

    private boolean setsNumberFormat() {
        return given.containsKey(CsvSourceSettings.DECIMAL) || given.containsKey(CsvSourceSettings.THOUSANDS);
    }

    private boolean sets(String column, String setting) {
        return fieldsOf(column).stream().anyMatch(name -> given.containsKey("field." + name + "." + setting));
    }

    private List<String> fieldsOf(String column) {
        return CsvSourceSettings.fieldNames(given).stream()
                .filter(name -> column.equalsIgnoreCase(given.getOrDefault("field." + name + ".column", name)))
                .toList();
    }

    /** Returns the format of numbers in a field, or of all fields for an empty prefix. */
    NumberSymbols numberSymbols(String prefix) {
        String decimalSetting = ownOr(prefix, "decimal", CsvSourceSettings.DECIMAL);
        String thousandsSetting = ownOr(prefix, "thousands", CsvSourceSettings.THOUSANDS);
        int decimal = DialectSettings.character(settings, decimalSetting);
        int thousands = DialectSettings.character(settings, thousandsSetting);
        if (decimal == CsvDialect.NONE) {
            throw new SettingException(decimalSetting, "there must be one");
        }
        try {
            return new NumberSymbols((char) decimal, thousands == CsvDialect.NONE ? NumberSymbols.NONE : thousands);
        } catch (IllegalArgumentException e) {
            throw new SettingException(decimalSetting, e.getMessage() + "; see " + thousandsSetting + ", too");
        }
    }

    private String ownOr(String prefix, String ofField, String ofAll) {
        return prefix.isEmpty() || settings.getString(prefix + ofField) == null ? ofAll : prefix + ofField;
    }

    /**
     * Returns whether an empty column is null. That is so for all types but text, except in the record's key and
     * time: a missing time would be replaced by the current one.
     */
    private boolean isNullWhenEmpty(String field, FieldType type) {
        return !type.equals(FieldType.STRING)
                && settings.getList(CsvSourceSettings.KEY_FIELDS).stream().noneMatch(field::equalsIgnoreCase)
                && !field.equalsIgnoreCase(settings.getString(FileSettings.TIMESTAMP_FIELD));
    }
}
