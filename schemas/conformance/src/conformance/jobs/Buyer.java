import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecordBase;

/** Has the members of a class that Avro generates, as far as readers and writers use them. */
public class Buyer extends SpecificRecordBase {

    public static final Schema SCHEMA$ = new Schema.Parser().parse("""
            {"type": "record", "name": "Buyer", "fields": [{"name": "customer", "type": ["null", "string"]}]}""");

    private Object customer;

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return customer;
    }

    @Override
    public void put(int field, Object value) {
        customer = value;
    }
}
