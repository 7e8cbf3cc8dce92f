package dev.millrace.connector.transforms;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;

/** Sample records. */
final class Orders {

    static final Schema ITEM = SchemaBuilder.struct()
            .name("Item")
            .optional()
            .field("sku", Schema.STRING_SCHEMA)
            .field("count", Schema.INT32_SCHEMA)
            .build();
    static final Schema ORDER = SchemaBuilder.struct()
            .name("Order")
            .field("id", Schema.INT32_SCHEMA)
            .field("price", Decimal.schema(2))
            .field("at", Timestamp.SCHEMA)
            .field("raw", Schema.BYTES_SCHEMA)
            .field(
                    "note",
                    SchemaBuilder.string().optional().defaultValue("none").build())
            .field("gift", ITEM)
            .field("items", SchemaBuilder.array(ITEM).build())
            .build();

    private Orders() {}

    static Struct item(String sku, int count) {
        return new Struct(ITEM).put("sku", sku).put("count", count);
    }

    static Struct order() {
        return new Struct(ORDER)
                .put("id", 7)
                .put("price", new BigDecimal("19.90"))
                .put("at", Timestamp.toLogical(Timestamp.SCHEMA, 86_400_123))
                .put("raw", new byte[] {-1, 0})
                .put("items", List.of(item("a", 1), item("b", 3)));
    }

    static SourceRecord record(Object value) {
        return new SourceRecord(
                Map.of(),
                Map.of(),
                "orders",
                null,
                null,
                "k",
                value instanceof Struct struct ? struct.schema() : null,
                value,
                5L,
                new ConnectHeaders().addString("trace-id", "t"));
    }
}
