package dev.millrace.schemas.converter.write;

import static org.apache.avro.Schema.Type.MAP;
import static org.apache.avro.Schema.Type.RECORD;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.Scalar;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;

/** Chooses the branch of a union for the values of a Connect schema. */
final class Branches {

    /** From the worst to the best. */
    private enum Fit {
        OTHER_TYPE,
        RELATED_TYPE,
        WIDER_NUMBER,
        SAME_TYPE,
        SAME_NAME
    }

    private Branches() {}

    /** Returns the member that fits best. Among equals, it is the one at the preferred position, or else the first. */
    static org.apache.avro.Schema nearest(Schema schema, List<org.apache.avro.Schema> members, int preferred)
            throws ValueException {
        org.apache.avro.Schema best = members.get(preferred < members.size() ? preferred : 0);
        for (org.apache.avro.Schema member : members) {
            if (fit(schema, member).compareTo(fit(schema, best)) > 0) {
                best = member;
            }
        }
        return best;
    }

    /** Returns the Connect type of a record, an array or a map. */
    static Schema.Type container(org.apache.avro.Schema type) {
        if (type.getType() == RECORD) {
            return Schema.Type.STRUCT;
        }
        return type.getType() == MAP || AvroTypes.isEntryList(type) ? Schema.Type.MAP : Schema.Type.ARRAY;
    }

    private static Fit fit(Schema schema, org.apache.avro.Schema member) throws ValueException {
        if (!AvroScalar.isScalar(member)) {
            if (schema.type() != container(member)) {
                return Fit.OTHER_TYPE;
            }
            String name = member.getProp(Props.NAME);
            return Objects.equals(schema.name(), name != null ? name : ConnectSchemas.name(member))
                    ? Fit.SAME_NAME
                    : Fit.SAME_TYPE;
        }
        Schema target = Scalar.of(member).schema();
        ValueType own = ConnectTypes.valueType(schema);
        ValueType wanted = ConnectTypes.valueType(target);
        if (own == wanted) {
            return Objects.equals(schema.name(), target.name()) ? Fit.SAME_NAME : Fit.SAME_TYPE;
        }
        if (own.isNumber() && wanted.isNumber()) {
            return wanted.compareTo(own) > 0 ? Fit.WIDER_NUMBER : Fit.RELATED_TYPE;
        }
        return schema.type() == target.type() ? Fit.RELATED_TYPE : Fit.OTHER_TYPE;
    }
}
