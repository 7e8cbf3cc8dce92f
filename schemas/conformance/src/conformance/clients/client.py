"""Confluent's Python client against a server: python client.py REGISTRY_URL BOOTSTRAP_SERVERS TOPIC

ConfluentClientsIT fills the topic "payments", and checks the rows that a sink makes of TOPIC.
Release 2 writes with fastavro. Debian's release 1.7 has no fastavro, and writes with its older serializer.
"""
import json
import sys
from datetime import datetime, timedelta, timezone
from decimal import Decimal

import confluent_kafka
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.serialization import MessageField, SerializationContext

REGISTRY_URL, BOOTSTRAP_SERVERS, TOPIC = sys.argv[1:]
SUBJECT = TOPIC + "-value"
IS_OLD = confluent_kafka.__version__.startswith("1.")

STATUS = {"type": "enum", "name": "Status", "namespace": "shop", "symbols": ["OPEN", "PAID"]}
NOTE = {"name": "note", "type": ["null", "string"], "default": None}
PLACED = datetime(2026, 3, 1, 10, 0, 0, 123456, timezone.utc)
EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)


def new_client():
    """Each client has caches of its own."""
    return SchemaRegistryClient({"url": REGISTRY_URL})


def order(*more_fields):
    """Returns a version of the schema. The old serializer knows no references."""
    fields = [
        {"name": "id", "type": "long"},
        {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 2}},
        {"name": "placed", "type": {"type": "long", "logicalType": "timestamp-micros"}},
        {"name": "status", "type": STATUS if IS_OLD else "shop.Status"},
        *more_fields,
    ]
    text = json.dumps({"type": "record", "name": "Order", "namespace": "shop", "fields": fields})
    return Schema(text, "AVRO", [] if IS_OLD else [SchemaReference("shop.Status", TOPIC + "-status", 1)])


def old_serializer():
    from confluent_kafka.avro import CachedSchemaRegistryClient, MessageSerializer
    return MessageSerializer(CachedSchemaRegistryClient({"url": REGISTRY_URL}))


def serialize(schema, value, id_in_header):
    """Registers the schema, and returns a record's value and headers."""
    if IS_OLD:
        from confluent_kafka.avro import loads
        return old_serializer().encode_record_with_schema(TOPIC, loads(schema.schema_str), value), []
    from confluent_kafka.schema_registry import header_schema_id_serializer
    from confluent_kafka.schema_registry.avro import AvroSerializer
    settings = {"schema.id.serializer": header_schema_id_serializer} if id_in_header else {}
    context = SerializationContext(TOPIC, MessageField.VALUE, [])
    return AvroSerializer(new_client(), schema, conf=settings)(value, context), context.headers


def deserialize(message):
    if IS_OLD:
        return old_serializer().decode_message(message.value())
    from confluent_kafka.schema_registry.avro import AvroDeserializer
    context = SerializationContext(message.topic(), MessageField.VALUE, message.headers())
    return AvroDeserializer(new_client())(message.value(), context)


def consume(topic, count):
    consumer = confluent_kafka.Consumer({"bootstrap.servers": BOOTSTRAP_SERVERS, "group.id": TOPIC})
    consumer.assign([confluent_kafka.TopicPartition(topic, 0, 0)])
    values = [deserialize(message) for message in consumer.consume(count, timeout=120)]
    consumer.close()
    return values


def expect(actual, expected):
    if actual != expected:
        raise AssertionError(f"{actual!r} is not {expected!r}")


def refused(call, status, error_code):
    try:
        call()
    except SchemaRegistryError as error:
        expect((error.http_status_code, error.error_code), (status, error_code))
    else:
        raise AssertionError(f"no error {error_code}")


def evolve_and_exchange(registry):
    orders = [
        {"id": 1, "amount": Decimal("-12.50"), "placed": PLACED, "status": "OPEN"},
        {"id": 2, "amount": Decimal("0.05"), "placed": EPOCH, "status": "PAID", "note": "Größe"},
        {"id": 3, "amount": Decimal("0.00"), "placed": EPOCH - timedelta(microseconds=1), "status": "PAID", "note": None},
    ]
    registry.register_schema(TOPIC + "-status", Schema(json.dumps(STATUS), "AVRO"))
    producer = confluent_kafka.Producer({"bootstrap.servers": BOOTSTRAP_SERVERS})
    for value in orders:
        schema = order(NOTE) if "note" in value else order()
        data, headers = serialize(schema, value, id_in_header=value["id"] == 3)
        producer.produce(TOPIC, data, headers=headers)
    expect(producer.flush(120), 0)

    expect(registry.get_versions(SUBJECT), [1, 2])
    expect(registry.lookup_schema(SUBJECT, order()).version, 1)
    expect(consume(TOPIC, 3), orders)


def meet_refusals(registry):
    breaking = order({"name": "total", "type": "long"})
    refused(lambda: registry.register_schema(SUBJECT, breaking), 409, 409)
    refused(lambda: registry.register_schema(SUBJECT, Schema('{"type": "nothing"}', "AVRO")), 422, 42201)
    refused(lambda: registry.get_latest_version("missing"), 404, 40401)
    refused(lambda: registry.get_version(SUBJECT, 99), 404, 40402)
    refused(lambda: registry.get_schema(9999), 404, 40403)
    if not IS_OLD:
        expect(registry.test_compatibility(SUBJECT, breaking), False)
        refused(lambda: registry.delete_subject(TOPIC + "-status"), 422, 42206)
    registry.set_compatibility(SUBJECT, "NONE")
    registry.register_schema(SUBJECT, breaking)
    expect(registry.delete_version(SUBJECT, 3), 3)


def read_the_source():
    expect(consume("payments", 2), [
        {"id": 1, "amount": Decimal("-12.50"), "placed": PLACED.replace(microsecond=123000), "note": "Größe"},
        {"id": 2, "amount": None, "placed": None, "note": None},
    ])


if __name__ == "__main__":
    evolve_and_exchange(new_client())
    meet_refusals(new_client())
    read_the_source()
