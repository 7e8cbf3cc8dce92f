package dev.millrace.schemas.serde;

import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.util.Utf8;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Turns the bytes of a record into a value. Avro checks each length against the bytes that remain, so a damaged record can't
 * fill the heap. Any thread.
 */
final class RecordReader {

    private final SerdeConfig config;
    private final TopicSchemas schemas;
    private final @Nullable Class<?> readerClass;
    private final boolean failsOnTrailingData;
    private final ClassLoader loader = Utils.getContextOrKafkaClassLoader();
    private final WireReader<Object> wire;

    RecordReader(SerdeConfig config, boolean isKey) {
        this.config = config;
        schemas = new TopicSchemas(config, isKey);
        readerClass = config.readerClass(isKey);
        failsOnTrailingData = config.getBoolean(SerdeConfig.FAIL_ON_TRAILING_DATA);
        wire = new WireReader<>(schemas, this::payloadReader);
    }

    /** Returns a new model for generic records. Avro's fast reader is off: it builds itself at the first record, without a lock. */
    static GenericData genericModel() {
        return new GenericData().setFastReaderEnabled(false);
    }

    @Nullable
    Object read(String topic, @Nullable Headers headers, byte[] record) {
        return wire.read(topic, headers, record);
    }

    private WireReader.PayloadReader<Object> payloadReader(String topic, Schema written) {
        if (written.getType() == Schema.Type.BYTES && readerClass == null) {
            return (record, offset) -> Arrays.copyOfRange(record, offset, record.length);
        }
        DatumReader<Object> reader = datumReader(topic, written);
        return (record, offset) -> decode(topic, written, reader, record, offset);
    }

    private @Nullable Object decode(
            String topic, Schema written, DatumReader<Object> reader, byte[] record, int offset) {
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(record, offset, record.length - offset, null);
        try {
            Object datum = reader.read(null, decoder);
            if (failsOnTrailingData && !decoder.isEnd()) {
                throw new IOException("bytes follow the datum");
            }
            if (datum instanceof ByteBuffer bytes) {
                return Utils.toArray(bytes);
            }
            return datum instanceof Utf8 ? datum.toString() : datum;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            String reason = e.getMessage() == null
                    ? e.getClass().getSimpleName()
                    : e.getMessage().replaceAll("\\s+", " ");
            throw new BadRecordException(
                    topic,
                    "a record of the schema " + written.getFullName() + " can't be read (" + reason
                            + "): check its writer, and that the reader's schema is compatible",
                    e);
        }
    }

    private DatumReader<Object> datumReader(String topic, Schema written) {
        Class<?> type = readerClass != null ? readerClass : generatedClass(topic, written);
        if (type == null) {
            Schema wanted = schemas.readerSchema(topic, written);
            Units.requireSame(topic, written, wanted);
            return new GenericDatumReader<>(written, wanted, config.withLogicalTypes(genericModel()));
        }
        var model = new GeneratedClasses(type);
        Units.requireSame(topic, written, model.getSchema(type));
        return new SpecificDatumReader<>(written, model.getSchema(type), model);
    }

    /** Returns the class with the name of the written schema, or null if the value is read as a generic one. */
    private @Nullable Class<?> generatedClass(String topic, Schema written) {
        if (!config.getBoolean(SerdeConfig.SPECIFIC_READER) || !GeneratedClasses.isNamed(written)) {
            return null;
        }
        Class<?> type = GeneratedClasses.find(written, loader);
        if (type == null) {
            throw new BadRecordException(
                    topic,
                    "the schema " + written.getFullName()
                            + " has no generated class: add it to the class path, or name the class in "
                            + SerdeConfig.VALUE_TYPE
                            + " or " + SerdeConfig.KEY_TYPE);
        }
        return type;
    }
}
