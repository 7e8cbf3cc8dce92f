package dev.millrace.schemas.converter;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.client.BoundedCache;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.TopicSchemas.Reading;
import dev.millrace.schemas.converter.binary.Output;
import dev.millrace.schemas.converter.read.RecordReader;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.ValueWriter;
import dev.millrace.schemas.converter.write.RecordWriter;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** Reads records, with one plan for each topic and Avro schema. Any thread. */
final class TopicReaders {

    /** The client returns one object for each id. Avro's own {@code equals} is slow, and ignores docs and aliases. */
    @SuppressWarnings("ReferenceEquality")
    private record Use(String topic, Schema written) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Use use && written == use.written && topic.equals(use.topic);
        }

        @Override
        public int hashCode() {
            return 31 * topic.hashCode() + System.identityHashCode(written);
        }
    }

    @FunctionalInterface
    private interface Plan {
        SchemaAndValue read(byte[] bytes, int offset) throws ValueException;
    }

    private final TopicSchemas schemas;
    private final MappingOptions options;
    private final BoundedCache<Use, Plan> plans = new BoundedCache<>();
    private final Function<Use, Plan> compile = this::compile;

    TopicReaders(TopicSchemas schemas, MappingOptions options) {
        this.schemas = schemas;
        this.options = options;
    }

    SchemaAndValue read(String topic, @Nullable Headers headers, byte[] bytes) throws ValueException {
        Reading reading = schemas.forReading(topic, headers, bytes);
        return plans.get(new Use(topic, reading.schema()), compile).read(bytes, reading.payloadOffset());
    }

    private Plan compile(Use use) {
        Schema wanted = schemas.readerSchema(use.topic(), use.written());
        try {
            RecordReader own = RecordReader.of(use.written(), options);
            return wanted.equals(use.written()) ? own::read : resolving(own, wanted);
        } catch (ValueException e) {
            return (bytes, offset) -> {
                throw e;
            };
        }
    }

    /** Writes each value again with the wanted schema. Avro's own resolution would ignore a changed scale or unit. */
    private Plan resolving(RecordReader own, Schema wanted) throws ValueException {
        ValueWriter writer = RecordWriter.projecting(own.schema(), wanted, options);
        RecordReader reader = RecordReader.of(wanted, options);
        return (bytes, offset) -> {
            Output out = new Output();
            writer.write(own.read(bytes, offset).value(), out);
            return reader.read(out.finish(), 0);
        };
    }
}
