package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.PlainDefault;
import dev.millrace.connector.jdbc.sink.table.TableNote.Omitted;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One way to declare a new column in SQL.
 *
 * @param start the column's name and type
 * @param value the DEFAULT clause, and attributes such as ON UPDATE
 * @param required the clause that says whether the column allows null
 * @param omitted the parts of the source's column definition that this declaration leaves out
 */
record ColumnSql(String start, String value, String required, List<Omitted> omitted) {

    /**
     * Returns the possible declarations of a column that has a definition from its source. The first is closest to that definition. Later ones leave out parts
     * such as the collation or the default, in case the database refuses those parts.
     *
     * @param own whether the source's SQL may be used unchanged, which requires the same kind of database
     * @param plainType the type that the column would get without a definition
     */
    static List<ColumnSql> forms(
            Engine engine, boolean own, Column column, ColumnDefinition definition, String plainType, String table) {
        String name = engine.dialect().quote(column.name()) + " ";
        String place = table + "." + column.name();
        String required = definition.required() || column.key() ? " NOT NULL" : engine.nullClause(definition.type());
        Map<String, List<Omitted>> types = new LinkedHashMap<>();
        if (own && engine.fragments().isType(definition.type())) {
            if (engine.fragments().isType(definition.collation())) {
                types.put((definition.type() + " " + definition.collation()).strip(), List.of());
            }
            types.putIfAbsent(definition.type(), List.of(new Omitted("collation of", place)));
        }
        boolean losesAny = own || !definition.collation().isEmpty();
        types.putIfAbsent(
                plainType, losesAny ? List.of(new Omitted(own ? "type of" : "collation of", place)) : List.of());
        List<ColumnSql> forms = new ArrayList<>();
        types.forEach((type, ofType) -> values(engine, own, column, definition, place)
                .forEach((value, ofValue) -> forms.add(new ColumnSql(
                        name + type,
                        value,
                        required,
                        Stream.concat(ofType.stream(), ofValue.stream()).toList()))));
        return forms;
    }

    private static Map<String, List<Omitted>> values(
            Engine engine, boolean own, Column column, ColumnDefinition definition, String place) {
        String sql = definition.defaultValue();
        String attributes = definition.attributes();
        Map<String, List<Omitted>> values = new LinkedHashMap<>();
        if (own
                && engine.fragments().isHarmless(sql)
                && attributes.matches("(?i)(ON UPDATE \\w*timestamp(\\(\\d?\\))?)? ?(INVISIBLE)?")) {
            values.put(
                    (sql.isEmpty() ? "" : engine.defaultClause(sql)) + (attributes.isEmpty() ? "" : " " + attributes),
                    List.of());
        }
        List<Omitted> ofAttributes =
                attributes.contains("ON UPDATE") ? List.of(new Omitted("ON UPDATE of", place)) : List.of();
        PlainDefault plain = PlainDefault.of(sql);
        String literal = plain == null ? null : plain.sql(engine, ConnectTypes.valueType(column.type()));
        if (literal != null) {
            values.putIfAbsent(" DEFAULT " + literal, ofAttributes);
        }
        values.putIfAbsent(
                "",
                sql.isEmpty() || sql.startsWith("NULL::") ? ofAttributes : List.of(new Omitted("default of", place)));
        return values;
    }

    String text() {
        return start + required + value;
    }
}
