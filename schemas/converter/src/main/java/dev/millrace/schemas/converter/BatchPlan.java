package dev.millrace.schemas.converter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroBatchCodec;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.schemas.client.WireFormat;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Converts whole batches between a Connect schema and an Avro schema whose fields correspond in order and meaning. Any thread. */
record BatchPlan(BatchSchema schema, AvroBatchCodec codec) {
    /** Returns null if the values have to be converted one by one. */
    static @Nullable BatchPlan of(org.apache.kafka.connect.data.@Nullable Schema connect, Schema avro)
            throws ValueException {
        BatchSchema schema = connect == null ? null : BatchSchema.of(connect);
        // A payload of bytes alone has no length before it.
        if (schema == null
                || avro.getType() == Schema.Type.BYTES
                || schema.isStruct() != (avro.getType() == Schema.Type.RECORD)) {
            return null;
        }
        if (schema.isStruct()
                && avro.getFields().stream().anyMatch(field -> field.propsContainsKey(Props.USED_BRANCHES))) {
            return null;
        }
        List<Schema> types = schema.isStruct()
                ? avro.getFields().stream().map(Schema.Field::schema).toList()
                : List.of(avro);
        AvroBatchCodec codec = AvroBatchCodec.of(types, schema.newBatch(0));
        return codec == null ? null : new BatchPlan(schema, codec);
    }

    @Nullable
    ColumnVector write(RowBatch rows, int id) {
        // A scalar that is null has no bytes at all.
        if (!schema.isStruct() && rows.column(0).hasNull(rows.size())) {
            return null;
        }
        byte[] prefix = new byte[WireFormat.PREFIX_BYTES];
        WireFormat.writePrefix(prefix, id);
        return codec.write(rows, prefix);
    }

    /** Returns null unless all records name the schema as the first does, and fit its columns. */
    @Nullable
    SchemaAndRows read(ColumnVector records, int count) {
        RowBatch rows = schema.newBatch(count);
        byte[] first = records.copyOfBytes(0);
        byte[] bytes = records.bytes();
        int tagBytes = WireFormat.tagLength(first);
        try {
            for (int row = 0; row < count; row++) {
                int start = records.start(row);
                boolean hasTag = records.length(row) >= tagBytes
                        && Arrays.equals(bytes, start, start + tagBytes, first, 0, tagBytes);
                if (!hasTag || !codec.read(bytes, start + tagBytes, start + records.length(row), rows)) {
                    return null;
                }
            }
        } catch (ValueException reportedWithItsRecord) {
            return null;
        }
        return new SchemaAndRows(schema, rows);
    }
}
