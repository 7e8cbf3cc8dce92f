package dev.millrace.schemas.converter.type;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** An Avro type without parts, with its Connect schema. */
public record Scalar(Schema schema, AvroScalar codec) {

    public static Scalar of(org.apache.avro.Schema avro) throws ValueException {
        return of(avro, ConnectSchemas.described(derived(avro), avro));
    }

    /** Returns the scalar for an Avro type and a Connect schema of the same type. */
    public static Scalar of(org.apache.avro.Schema avro, Schema schema) throws ValueException {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (logical == LogicalType.CONNECT_DECIMAL) {
            return Decimals.scaled(avro, schema);
        }
        boolean isDate = logical == LogicalType.CONNECT_DATE
                || logical == LogicalType.CONNECT_TIME
                || logical == LogicalType.CONNECT_TIMESTAMP;
        boolean isNarrow = schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16;
        return new Scalar(
                schema,
                isDate || isNarrow
                        ? AvroScalar.of(AvroPrimitive.of(ConnectTypes.valueType(schema)))
                        : AvroScalar.of(avro));
    }

    /** @param own this schema, with the optionality and the default of its field */
    public AvroDecoder decoder(Schema own) {
        return isStruct() ? in -> ConnectValues.toConnect(own, codec.decoder().read(in)) : codec.decoder();
    }

    public AvroEncoder encoder() {
        return isStruct()
                ? (value, out) -> codec.encoder().write(ConnectValues.toJava(schema, as(Struct.class, value)), out)
                : codec.encoder();
    }

    /** Connect holds a decimal with a variable scale in a struct. */
    private boolean isStruct() {
        return schema.type() == Schema.Type.STRUCT;
    }

    private static Schema derived(org.apache.avro.Schema avro) throws ValueException {
        StandardType standard = StandardType.of(avro);
        if (standard == StandardType.DECIMAL) {
            return Decimals.builder(avro);
        }
        if (standard == StandardType.FIXED_DECIMAL) {
            return sized(Decimals.builder(avro), avro);
        }
        if (standard != null) {
            return ConnectTypes.builder(standard.logicalType());
        }
        return switch (avro.getType()) {
            case BOOLEAN -> Schema.BOOLEAN_SCHEMA;
            case INT ->
                switch (String.valueOf(avro.getProp(Props.TYPE))) {
                    case "int8" -> Schema.INT8_SCHEMA;
                    case "int16" -> Schema.INT16_SCHEMA;
                    default -> Schema.INT32_SCHEMA;
                };
            case LONG -> Schema.INT64_SCHEMA;
            case FLOAT -> Schema.FLOAT32_SCHEMA;
            case DOUBLE -> Schema.FLOAT64_SCHEMA;
            case STRING -> Schema.STRING_SCHEMA;
            case ENUM -> enumeration(avro);
            case BYTES -> Schema.BYTES_SCHEMA;
            case FIXED -> sized(SchemaBuilder.bytes().name(ConnectSchemas.name(avro)), avro);
            default -> throw new IllegalArgumentException(avro.getType() + " is no scalar");
        };
    }

    private static Schema sized(SchemaBuilder schema, org.apache.avro.Schema fixed) {
        return schema.parameter(Props.FIXED_SIZE, String.valueOf(fixed.getFixedSize()));
    }

    private static Schema enumeration(org.apache.avro.Schema avro) {
        SchemaBuilder schema = SchemaBuilder.string().name(ConnectSchemas.name(avro));
        if (avro.getDoc() != null) {
            schema.parameter(Props.ENUM_DOC_PREFIX + avro.getName(), avro.getDoc());
        }
        if (avro.getEnumDefault() != null) {
            schema.parameter(Props.ENUM_DEFAULT_PREFIX + avro.getName(), avro.getEnumDefault());
        }
        schema.parameter(Props.ENUM, avro.getFullName());
        avro.getEnumSymbols().forEach(symbol -> schema.parameter(Props.ENUM + "." + symbol, symbol));
        return schema;
    }
}
