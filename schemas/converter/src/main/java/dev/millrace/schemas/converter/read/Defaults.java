package dev.millrace.schemas.converter.read;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.value.Numbers;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import java.util.Base64;
import java.util.Map;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds Avro's defaults to Connect schemas. A default is read as any value is, from its binary encoding. Registries hold
 * schemas with defaults that don't fit their types; these are left out, since no record needs them.
 */
final class Defaults {

    private static final Logger LOG = LoggerFactory.getLogger(Defaults.class);

    private Defaults() {}

    /** Adds the default that a type carries. */
    static Decoding ofType(Decoding decoding, Schema type) {
        String binary = type.getProp(Props.BINARY_DEFAULT);
        Object json = type.getObjectProp(Props.DEFAULT);
        try {
            if (binary != null) {
                return with(decoding, Base64.getDecoder().decode(binary));
            }
            return json == null
                    ? decoding
                    : with(decoding, AvroTypes.encodedDefault(new Schema.Field("f", type, null, number(type, json))));
        } catch (ValueException | AvroRuntimeException | IllegalArgumentException e) {
            LOG.debug("The default of type {} does not fit it", type.getFullName(), e);
            return decoding;
        }
    }

    /** Adds the default of a field, unless it is a union: many sinks would put the default in the place of a null. */
    static Decoding ofField(Decoding decoding, Schema.Field field) {
        if (!field.hasDefaultValue() || field.schema().isUnion()) {
            return decoding;
        }
        try {
            Decoding marked = decoding.schema().defaultValue() != null
                    ? decoding
                    : decoding.with(
                            ConnectSchemas.plusParameters(decoding.schema(), Map.of(Props.FIELD_DEFAULT, "true")));
            return with(marked, AvroTypes.encodedDefault(field));
        } catch (ValueException e) {
            LOG.debug("The default of field {} does not fit its type", field.name(), e);
            return decoding;
        }
    }

    private static Decoding with(Decoding decoding, byte[] encoded) throws ValueException {
        return decoding.with(
                ConnectSchemas.withDefault(decoding.schema(), decoding.decoder().read(new BinaryInput(encoded, 0))));
    }

    /** Confluent's converter writes NaN and the infinities as text. */
    private static Object number(Schema type, Object json) {
        boolean isFloat = type.getType() == Schema.Type.FLOAT || type.getType() == Schema.Type.DOUBLE;
        Double special = isFloat ? Numbers.notFinite(json) : null;
        return special == null ? json : special;
    }
}
