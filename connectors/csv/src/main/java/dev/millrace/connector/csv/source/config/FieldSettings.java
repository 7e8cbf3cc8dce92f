package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.format.CharacterSettings;
import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.source.row.FieldSpec;
import dev.millrace.connector.csv.source.row.FieldType;
import dev.millrace.connector.csv.source.row.FoundCells;
import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Field;
import org.jspecify.annotations.Nullable;

/** Reads the fields of the record from the settings. Immutable. */
public final class FieldSettings {

    /** A pattern for a time of day only, which every field of type time can be written in. */
    private static final String TIME_OF_DAY = "[HhKkmsSa:.' ]+";

    private final AbstractConfig settings;
    private final DeclaredFields declared;
    private final Set<String> named;
    private final ZoneId zone;

    /** For fields without a format of their own. */
    private final TimeFormat times;

    private final boolean nullsByDefault;
    private final boolean setsNumberFormat;

    /**
     * @param given the settings as the user wrote them
     * @param hasNulls whether the rows distinguish null from empty text
     */
    FieldSettings(AbstractConfig settings, Map<String, String> given, boolean hasNulls) {
        this.settings = settings;
        this.declared = new DeclaredFields(settings, CsvSourceSettings.OF_FIELDS);
        this.named = DeclaredFields.names(given);
        this.zone = SettingValues.zone(settings, CsvSourceSettings.TIMEZONE);
        this.times = times(settings.getString(SchemaSettings.DATE_FORMATS), zone);
        this.nullsByDefault = hasNulls || settings.getString(CsvSourceSettings.NULL_VALUE) != null;
        this.setsNumberFormat =
                given.containsKey(CsvSourceSettings.DECIMAL) || given.containsKey(CsvSourceSettings.THOUSANDS);
        declared.listed().forEach(name -> field(name, name, null));
    }

    /** ISO 8601 has one meaning only, so it is understood beside any other format. */
    private static TimeFormat times(@Nullable String formats, ZoneId zone) {
        String dates = Stream.of(Objects.toString(formats, "").split(","))
                .map(String::strip)
                .filter(format -> !format.matches(TIME_OF_DAY))
                .collect(Collectors.joining(","));
        List<String> all = new ArrayList<>(TimeFormat.split(dates));
        all.removeAll(List.of("", TimeFormat.ISO_8601));
        all.add(TimeFormat.ISO_8601);
        return SettingValues.read(SchemaSettings.DATE_FORMATS, () -> TimeFormat.firstOf(all, zone));
    }

    /** Returns the fields for a file with these columns, without a schema. Those without a declared type get the found one. */
    List<FieldSpec> ofColumns(ColumnNames columns, Map<String, FoundType> found) {
        List<FieldSpec> specs = new ArrayList<>();
        for (String name : declared.listed()) {
            int index = columns.indexOf(column(name, name));
            specs.add(field(
                    name, name, index < 0 ? null : found.get(columns.names().get(index))));
        }
        for (String column : declared.listed().isEmpty() ? columns.names() : List.<String>of()) {
            String inAnyCase = named.stream()
                    .filter(name -> name.equalsIgnoreCase(column) && columns.indexOf(name) == columns.indexOf(column))
                    .findFirst()
                    .orElse(column);
            specs.add(field(column, named.contains(column) ? column : inAnyCase, found.get(column)));
        }
        return specs;
    }

    /** @param inSettings the name in the field's settings, which may differ in case */
    private FieldSpec field(String name, String inSettings, @Nullable FoundType found) {
        String column = column(inSettings, name);
        FieldType type = found == null || declared.has(inSettings, "type") || declared.has(inSettings, "format")
                ? type(inSettings, Objects.toString(declared.text(inSettings, "type"), "string"))
                : FoundCells.type(found, inSettings, zone, numberSymbols(inSettings), setsNumberFormat(column));
        if (column.isEmpty()
                && !declared.has(inSettings, "default")
                && !declared.isOptional(inSettings, nullsByDefault)) {
            String prefix = DeclaredFields.key(inSettings, "");
            throw new SettingException(
                    prefix + "column",
                    "without a column, the field needs " + prefix + "default or " + prefix + "optional=true");
        }
        boolean isOptional = declared.isOptional(inSettings, nullsByDefault || isNullWhenEmpty(name, type));
        return spec(name, inSettings, column, type, isOptional);
    }

    /** Returns the field of a given schema. Its settings can name another column and say how values are written. */
    FieldSpec ofSchema(Field field, ColumnNames columns) {
        boolean mayBeNull = field.schema().isOptional() || field.schema().defaultValue() != null;
        String name = field.name();
        String column = column(name, name);
        FieldType type = type(name, RecordSchemas.typeName(field)).withSchema(field.schema());
        return spec(name, name, mayBeNull && columns.indexOf(column) < 0 ? "" : column, type, mayBeNull);
    }

    private FieldSpec spec(String name, String inSettings, String column, FieldType type, boolean isOptional) {
        String strip = Objects.toString(declared.text(inSettings, "strip"), "");
        return new FieldSpec(
                name, column, type, isOptional, declared.text(inSettings, "default"), strip, nullsByDefault);
    }

    private String column(String field, String byDefault) {
        return Objects.requireNonNullElse(declared.text(field, "column"), byDefault);
    }

    private FieldType type(String field, String type) {
        TimeFormat own = declared.format(field, zone);
        TimeFormat time = own == null && FieldType.needsFormat(type) ? times : own;
        return SettingValues.read(
                DeclaredFields.key(field, "type"), () -> FieldType.of(type, time, numberSymbols(field)));
    }

    /** Returns whether a field reads a column, and the settings leave its type open. */
    public boolean leavesTypeOpen(String column) {
        boolean isRead =
                declared.listed().isEmpty() || fieldsOf(column).findAny().isPresent();
        return isRead && fieldsOf(column).noneMatch(field -> declared.has(field, "type"));
    }

    /** Returns whether the settings leave the format of numbers open too. */
    public boolean leavesNumbersOpen(String column) {
        return leavesTypeOpen(column) && !setsNumberFormat;
    }

    /** Returns whether the settings have a format of numbers for a column, or for all. */
    public boolean setsNumberFormat(String column) {
        return setsNumberFormat
                || fieldsOf(column)
                        .anyMatch(field -> declared.has(field, "decimal") || declared.has(field, "thousands"));
    }

    private Stream<String> fieldsOf(String column) {
        return named.stream().filter(name -> column.equalsIgnoreCase(column(name, name)));
    }

    /** Returns the format of numbers in a field, or of all fields for an empty name. */
    NumberSymbols numberSymbols(String field) {
        String decimalSetting = ownOr(field, "decimal", CsvSourceSettings.DECIMAL);
        String thousandsSetting = ownOr(field, "thousands", CsvSourceSettings.THOUSANDS);
        int decimal = CharacterSettings.character(settings, decimalSetting);
        int thousands = CharacterSettings.character(settings, thousandsSetting);
        if (decimal == CsvDialect.NONE) {
            throw new SettingException(decimalSetting, "there must be one");
        }
        try {
            return new NumberSymbols((char) decimal, thousands == CsvDialect.NONE ? NumberSymbols.NONE : thousands);
        } catch (IllegalArgumentException e) {
            throw SettingException.of(
                    decimalSetting, "{}; see {}, too", e.getMessage(), Term.setting(thousandsSetting));
        }
    }

    private String ownOr(String field, String ofField, String ofAll) {
        return declared.has(field, ofField) ? DeclaredFields.key(field, ofField) : ofAll;
    }

    /**
     * Returns whether an empty column is null. That is so for all types but text, except in the record's key and
     * time: a missing time would be replaced by the current one.
     */
    private boolean isNullWhenEmpty(String field, FieldType type) {
        return !type.name().equals("string")
                && settings.getList(CsvSourceSettings.KEY_FIELDS).stream().noneMatch(field::equalsIgnoreCase)
                && !field.equalsIgnoreCase(settings.getString(FileSettings.TIMESTAMP_FIELD));
    }
}
