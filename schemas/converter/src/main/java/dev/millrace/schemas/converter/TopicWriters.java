package dev.millrace.schemas.converter;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.client.BoundedCache;
import dev.millrace.schemas.client.TopicSchemas.Writing;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.schemas.converter.binary.Output;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.ValueWriter;
import dev.millrace.schemas.converter.write.AvroSchemas;
import dev.millrace.schemas.converter.write.RecordWriter;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Writes records, with one plan for each topic and Connect schema. Any thread, one at a time. */
final class TopicWriters {

    private record Use(String topic, @Nullable Schema schema, boolean wide) {}

    private final Registration registration;
    private final MappingOptions options;
    private final boolean registers;
    private final BoundedCache<Use, Plan> plans = new BoundedCache<>();
    private final Output out = new Output();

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
        if (plan == null || schema != lastSchema || !topic.equals(plan.use.topic())) {
            plan = plans.get(new Use(topic, schema, false), Plan::new);
            lastPlan = plan;
            lastSchema = schema;
        }
        try {
            return plan.write(value);
        } catch (ValueException e) {
            if (!registers) {
                throw e;
            }
            // The rare value that only a wider Avro schema holds gets a version of its own. Any other fails again.
            return plans.get(new Use(topic, schema, true), Plan::new).write(value);
        }
    }

    private byte[] encode(ValueWriter writer, Object value) throws ValueException {
        out.begin(WireFormat.PREFIX_BYTES);
        writer.write(value, out);
        return out.finish();
    }

    private final class Plan {

        private final Use use;
        private org.apache.avro.@Nullable Schema own;
        private @Nullable ValueWriter ownWriter;
        private @Nullable ValueWriter writer;
        private int id;

        Plan(Use use) {
            this.use = use;
        }

        byte[] write(Object value) throws ValueException {
            byte[] record = encode(writer != null ? writer : prepare(value), value);
            WireFormat.writePrefix(record, id);
            return record;
        }

        private ValueWriter prepare(Object value) throws ValueException {
            if (own == null || ownWriter == null) {
                own = AvroSchemas.of(use.schema(), options, use.wide());
                ownWriter = RecordWriter.of(use.schema(), own, options);
            }
            if (registers) {
                // A value that is refused must not leave a version in the subject.
                encode(ownWriter, value);
            }
            Writing writing = registration.of(use.topic(), own);
            writer =
                    writing.schema().equals(own) ? ownWriter : RecordWriter.of(use.schema(), writing.schema(), options);
            id = writing.id();
            return writer;
        }
    }
}
