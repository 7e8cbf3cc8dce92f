package dev.millrace.schemas.serde;

import java.time.Instant;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecordBase;

/** Has the members of a class that Avro generates, as far as readers and writers use them. */
public final class Order extends SpecificRecordBase {

    public static final Schema SCHEMA$ = new Schema.Parser().parse("""
            {"type": "record", "name": "Order", "namespace": "dev.millrace.schemas.serde", "fields": [
              {"name": "customer", "type": {"type": "string", "avro.java.string": "String"}},
              {"name": "paid", "type": ["null", {"type": "long", "logicalType": "timestamp-micros"}], "default": null},
              {"name": "before", "type": ["null", "Order"], "default": null}]}""");

    private static final SpecificData MODEL$ = new SpecificData();

    static {
        MODEL$.addLogicalTypeConversion(new TimeConversions.TimestampMicrosConversion());
    }

    private final Object[] values;

    public Order() {
        this(null, null, null);
    }

    Order(String customer, Instant paid, Order before) {
        values = new Object[] {customer, paid, before};
    }

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public SpecificData getSpecificData() {
        return MODEL$;
    }

    @Override
    public Object get(int field) {
        return values[field];
    }

    @Override
    public void put(int field, Object value) {
        values[field] = value;
    }
}
