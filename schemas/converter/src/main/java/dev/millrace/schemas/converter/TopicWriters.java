package dev.millrace.schemas.converter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.schemas.client.TopicCache;
import dev.millrace.schemas.client.TopicSchemas.Writing;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.write.AvroSchemas;
import dev.millrace.schemas.converter.write.RecordWriter;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Writes records, with one plan for each topic and Connect schema. Any thread, one at a time. */
final class TopicWriters {

    private final Registration registration;
    private final MappingOptions options;
    private final boolean registers;
    private final TopicCache<Optional<Schema>, Plan> plans =
            new TopicCache<>((topic, schema) -> new Plan(topic, schema.orElse(null), false));
    private final BinaryOutput out = new BinaryOutput();

    // Most records have the topic and the schema object of the one before. Equal schemas are slow to compare.
    private @Nullable Plan lastPlan;
    private @Nullable Schema lastSchema;

    TopicWriters(Registration registration, MappingOptions options, boolean registers) {
        this.registration = registration;
        this.options = options;
        this.registers = registers;
    }

    @SuppressWarnings("ReferenceEquality")
    synchronized byte[] write(String topic, @Nullable Schema schema, Object value) throws ValueException {
        Plan plan = lastPlan;
        if (plan == null || schema != lastSchema || !topic.equals(plan.topic)) {
            plan = lookUp(topic, schema);
        }
        try {
            return plan.write(value);
        } catch (ValueException e) {
            if (!registers) {
                throw e;
            }
            // The rare value that only a wider Avro schema holds gets a version of its own. Any other fails again.
            return plan.wider().write(value);
        }
    }

    /** Takes rows only after a single value of their topic and schema, which has registered that schema. */
    synchronized @Nullable ColumnVector write(String topic, SchemaAndRows rows) {
        Plan plan = lastPlan;
        return plan != null
                        && plan.batches != null
                        && rows.schema().schema().equals(lastSchema)
                        && topic.equals(plan.topic)
                ? plan.batches.write(rows.rows(), plan.id)
                : null;
    }

    /** A connector may change a builder between two records, so a schema with one is looked up for each record. */
    private Plan lookUp(String topic, @Nullable Schema schema) throws ValueException {
        Schema built = schema == null ? null : ConnectSchemas.built(schema);
        Plan plan = plans.get(topic, Optional.ofNullable(built));
        lastPlan = plan;
        lastSchema = built;
        return plan;
    }

    private byte[] encode(AvroEncoder writer, Object value) throws ValueException {
        out.begin(WireFormat.PREFIX_BYTES);
        writer.write(value, out);
        return out.finish();
    }

    private final class Plan {

        private final String topic;
        private final @Nullable Schema schema;
        private final boolean wide;
        private org.apache.avro.@Nullable Schema own;
        private @Nullable AvroEncoder ownWriter;
        private @Nullable AvroEncoder writer;
        private @Nullable BatchPlan batches;
        private int id;
        private @Nullable Plan wider;

        Plan(String topic, @Nullable Schema schema, boolean wide) {
            this.topic = topic;
            this.schema = schema;
            this.wide = wide;
        }

        byte[] write(Object value) throws ValueException {
            byte[] record = encode(writer != null ? writer : prepare(value), value);
            WireFormat.writePrefix(record, id);
            return record;
        }

        Plan wider() {
            if (wider == null) {
                wider = new Plan(topic, schema, true);
            }
            return wider;
        }

        private AvroEncoder prepare(Object value) throws ValueException {
            if (own == null || ownWriter == null) {
                own = AvroSchemas.of(schema, options, wide);
                ownWriter = RecordWriter.of(schema, own, options);
            }
            if (registers) {
                // A value that is refused must not leave a version in the subject.
                encode(ownWriter, value);
            }
            Writing writing = registration.of(topic, own);
            writer = writing.schema().equals(own) ? ownWriter : RecordWriter.of(schema, writing.schema(), options);
            id = writing.id();
            batches = writing.schema().equals(own) ? BatchPlan.of(schema, own) : null;
            return writer;
        }
    }
}
