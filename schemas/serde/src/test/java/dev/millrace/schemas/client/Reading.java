package dev.millrace.schemas.client;

import org.apache.avro.Schema;
import org.apache.kafka.common.header.Headers;

/** The schema that a record names, and the index of its payload's first byte. */
record Reading(Schema schema, int payloadOffset) {

    static WireReader<Reading> reader(TopicSchemas schemas) {
        return new WireReader<>(schemas, (topic, schema) -> (record, offset) -> new Reading(schema, offset));
    }

    static Reading of(TopicSchemas schemas, String topic, Headers headers, byte[] record) {
        return reader(schemas).read(topic, headers, record);
    }
}
