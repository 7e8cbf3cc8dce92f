package dev.millrace.pipeline.sql;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.infer.TypeBounds;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.ResultShapes;
import dev.millrace.streams.record.json.JsonPayloadWriter;
import dev.millrace.streams.record.mapping.Shape;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Maps Connect's schemas to the types of SQL, results to the schemas that their job writes, and two types to a wider one. */
public final class SqlTypes {

    private static final ResultShapes SHAPES = new ResultShapes(false);

    private static final Pattern PADDED = Pattern.compile("(?s)(?:character\\((?<length>\\d+)\\)|bpchar)(\\[])?( .*)?");
    private static final Pattern TYPE_NAME = Pattern.compile("^(?:(?:\\w+|\"[^\"]+\")\\.)?\"?(\\w+)");

    private SqlTypes() {}

    public static List<Column> columns(Schema struct) {
        Map<String, ColumnDefinition> definitions = definitionsOfPostgres(struct);
        return struct.fields().stream()
                .map(field -> column(field, definitions.get(field.name())))
                .toList();
    }

    private static Map<String, ColumnDefinition> definitionsOfPostgres(Schema struct) {
        try {
            DefinedTable defined = DefinedTable.in(struct);
            return defined != null && defined.table().engine().equals("postgresql") ? defined.columns() : Map.of();
        } catch (ValueException e) {
            throw new SqlException("a record " + e.reason(), 0, e);
        }
    }

    private static Column column(Field field, @Nullable ColumnDefinition definition) {
        SqlType type = of(field.schema());
        String declared = definition == null ? DefinedTable.typeName(field) : withoutDomains(definition);
        if (declared == null) {
            return new Column(field.name(), type);
        }
        Matcher padded = PADDED.matcher(declared);
        if (!padded.matches()) {
            return new Column(field.name(), asDeclared(type, declared));
        }
        int length = padded.group("length") == null ? 0 : Integer.parseInt(padded.group("length"));
        return new Column(field.name(), type.withLength(length), Column.Mark.PADDED);
    }

    /** Returns the SQL of a column's type. The first of its own types is the innermost. */
    private static String withoutDomains(ColumnDefinition column) {
        String declared = column.type();
        for (int at = column.userTypes().size() - 1; at >= 0; at--) {
            ColumnDefinition.UserType own = column.userTypes().get(at);
            declared = own.isComposite() ? "record" : own.sql().replaceFirst("^AS ", "");
            if (!own.isDomain()) {
                break;
            }
        }
        return declared;
    }

    /** The source writes text for each type that Connect lacks. */
    private static SqlType asDeclared(SqlType type, String declared) {
        if (type.kind() == ValueType.ARRAY) {
            SqlType element = asDeclared(type.members().get(0).type(), declared);
            return new SqlType(type.kind(), 0, 0, List.of(new Column("element", element)));
        }
        Matcher name = TYPE_NAME.matcher(declared);
        if (!name.find() || (type.kind() != ValueType.STRING && type.kind() != ValueType.JSON)) {
            return type;
        }
        return switch (name.group(1)) {
            case "text", "character", "bpchar", "char", "name", "xml", "json" -> type;
            case "jsonb" -> type.kind() == ValueType.JSON ? SqlType.JSONB : SqlType.textOf("jsonb");
            case "uuid" -> SqlType.of(ValueType.UUID);
            case "interval" -> SqlType.of(ValueType.INTERVAL);
            case "ENUM" -> SqlType.textOf(SqlType.ENUM);
            default -> SqlType.textOf(name.group(1));
        };
    }

    public static SqlType of(Schema schema) {
        ValueType kind = Props.UNION.equals(schema.name()) ? ValueType.JSON : ConnectTypes.valueType(schema);
        LogicalType logical = ConnectTypes.logicalType(schema);
        return switch (kind) {
            case DECIMAL -> logical == LogicalType.CONNECT_DECIMAL ? decimal(schema) : SqlType.of(kind);
            case ARRAY -> new SqlType(kind, 0, 0, List.of(new Column("element", of(schema.valueSchema()))));
            case MAP ->
                new SqlType(
                        kind,
                        0,
                        0,
                        List.of(
                                new Column("key", of(schema.keySchema())),
                                new Column("value", of(schema.valueSchema()))));
            case STRUCT -> new SqlType(kind, 0, 0, columns(schema));
            default -> scalar(kind, logical);
        };
    }

    /** Milliseconds count as microseconds, so that a source's finer times need no new plan. */
    static SqlType scalar(ValueType kind, @Nullable LogicalType logical) {
        SqlType usual = SqlType.of(kind);
        return logical == null || logical.fractionDigits() <= Math.max(0, usual.scale())
                ? usual
                : new SqlType(kind, 0, logical.fractionDigits(), List.of());
    }

    /** Returns the columns of both lists, each with a type for the values of both. */
    public static List<Column> wider(List<Column> first, List<Column> second) {
        Map<String, Column> all = new LinkedHashMap<>();
        Stream.concat(first.stream(), second.stream())
                .forEach(column -> all.merge(column.name(), column, SqlTypes::wider));
        return List.copyOf(all.values());
    }

    /** Returns the first column if that is wide enough. A plan stays as it is while the values have the assumed type. */
    public static Column wider(Column first, Column second) {
        if (second.mark() == Column.Mark.UNTYPED || first.mark() == Column.Mark.UNTYPED) {
            return second.mark() == Column.Mark.UNTYPED || first.type().equals(second.type()) ? first : second;
        }
        SqlType type = first.type().equals(second.type()) ? first.type() : wider(first.type(), second.type());
        return new Column(first.name(), type, first.mark() == null ? second.mark() : first.mark());
    }

    private static SqlType wider(SqlType first, SqlType second) {
        ValueType kind =
                TypeBounds.of(first.kind()).join(TypeBounds.of(second.kind())).commonType();
        return switch (kind) {
            case ARRAY, MAP, STRUCT -> new SqlType(kind, 0, 0, wider(first.members(), second.members()));
            case STRING, JSON, FLOAT64 ->
                SqlType.of(kind)
                        .collated(first.collation() == null ? second.collation() : first.collation())
                        .withLength(
                                first.length() == 0 || second.length() == 0
                                        ? 0
                                        : Math.max(first.length(), second.length()));
            default -> Functions.commonType(List.of(new Reference(0, first), new Reference(1, second)));
        };
    }

    public static Schema rows(Table result) {
        return schemaOf(SHAPES.rows(result));
    }

    /** Returns null for a result whose records have no keys. */
    public static @Nullable Schema keys(Table result) {
        return result.changing() || !result.key().isEmpty() ? schemaOf(SHAPES.keys(result)) : null;
    }

    /** Returns the header that stands for an empty result. Its record has the key's columns. */
    public static Header description(Table result) {
        return new RecordHeader(
                TableDescription.HEADER,
                new TableDescription(rows(result), List.of()).text().getBytes(StandardCharsets.UTF_8));
    }

    private static Schema schemaOf(Shape shape) {
        return ExactJsonConverter.schemaOf(JsonPayloadWriter.schemaOf(shape));
    }

    private static SqlType decimal(Schema schema) {
        return decimal(ConnectTypes.precision(schema), ConnectTypes.scale(schema));
    }

    /** Without a declared precision, the scale is that of the values so far, and a later one may have more digits. */
    static SqlType decimal(int precision, int scale) {
        return precision <= 0
                ? SqlType.of(ValueType.DECIMAL)
                : SqlType.decimal(precision + Math.max(0, -scale), Math.max(0, scale));
    }
}
