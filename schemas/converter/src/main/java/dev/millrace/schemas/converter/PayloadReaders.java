package dev.millrace.schemas.converter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireReader.PayloadReader;
import dev.millrace.schemas.converter.read.RecordReader;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.write.RecordWriter;
import org.apache.avro.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** Compiles the reader for each topic and Avro schema. Any thread. */
final class PayloadReaders {

    private final TopicSchemas schemas;
    private final MappingOptions options;

    PayloadReaders(TopicSchemas schemas, MappingOptions options) {
        this.schemas = schemas;
        this.options = options;
    }

    PayloadReader<SchemaAndValue> of(String topic, Schema written) {
        Schema wanted = schemas.readerSchema(topic, written);
        try {
            RecordReader own = RecordReader.of(written, options);
            if (!wanted.equals(written)) {
                return resolving(topic, own, wanted);
            }
            return new Direct(topic, own, BatchPlan.of(own.schema(), written));
        } catch (ValueException e) {
            throw unreadable(topic, e);
        }
    }

    /** Reads records with the schema that they were written with. */
    final class Direct implements PayloadReader<SchemaAndValue> {
        private final String topic;
        private final RecordReader reader;
        private final @Nullable BatchPlan batches;

        private Direct(String topic, RecordReader reader, @Nullable BatchPlan batches) {
            this.topic = topic;
            this.reader = reader;
            this.batches = batches;
        }

        @Override
        public SchemaAndValue read(byte[] record, int offset) {
            try {
                return reader.read(record, offset);
            } catch (ValueException e) {
                throw unreadable(topic, e);
            }
        }

        @Nullable
        SchemaAndRows read(ColumnVector records, int count) {
            return batches == null ? null : batches.read(records, count);
        }
    }

    /** Writes each value again with the wanted schema. Avro's own resolution would ignore a changed scale or unit. */
    private PayloadReader<SchemaAndValue> resolving(String topic, RecordReader own, Schema wanted)
            throws ValueException {
        AvroEncoder writer = RecordWriter.projecting(own.schema(), wanted, options);
        RecordReader reader = RecordReader.of(wanted, options);
        return (record, offset) -> {
            try {
                BinaryOutput out = new BinaryOutput();
                writer.write(own.read(record, offset).value(), out);
                return reader.read(out.finish(), 0);
            } catch (ValueException e) {
                throw unreadable(topic, e);
            }
        };
    }

    private BadRecordException unreadable(String topic, ValueException cause) {
        return new BadRecordException(topic, "the " + schemas.part() + " can't be read as Avro: " + cause.getMessage());
    }
}
