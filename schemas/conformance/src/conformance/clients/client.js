// Confluent's JavaScript client against a server: node client.js REGISTRY_URL BOOTSTRAP_SERVERS TOPIC
// ConfluentClientsIT fills the topic "payments", and checks the rows that a sink makes of TOPIC.
// The transport is KafkaJS, since Confluent's own needs a native build.
'use strict';

const assert = require('node:assert/strict');
const { AvroDeserializer, AvroSerializer, SchemaRegistryClient, SerdeType } = require('@confluentinc/schemaregistry');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

const [registryUrl, bootstrapServers, topic] = process.argv.slice(2);
const subject = `${topic}-value`;
const kafka = new Kafka({ brokers: [bootstrapServers], logLevel: logLevel.NOTHING });

const STATUS = { type: 'enum', name: 'Status', namespace: 'shop', symbols: ['OPEN', 'PAID'] };
const FIELDS = [
  { name: 'id', type: 'long' },
  { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 } },
  { name: 'placed', type: { type: 'long', logicalType: 'timestamp-micros' } },
  { name: 'status', type: 'shop.Status' },
];
const NOTE = { name: 'note', type: ['null', 'string'], default: null };
const MICROS = 1772359200123456; // 2026-03-01T10:00:00.123456Z

/** Each client has caches of its own. */
const newClient = () => new SchemaRegistryClient({ baseURLs: [registryUrl] });

function order(...moreFields) {
  return {
    schemaType: 'AVRO',
    schema: JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields: [...FIELDS, ...moreFields] }),
    references: [{ name: 'shop.Status', subject: `${topic}-status`, version: 1 }],
  };
}

function cents(number) {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(number);
  return bytes;
}

function refused(call, status, errorCode) {
  return assert.rejects(call, (error) => {
    assert.deepEqual([error.status, error.errorCode], [status, errorCode]);
    return true;
  });
}

async function produce(values) {
  const serializer = new AvroSerializer(newClient(), SerdeType.VALUE, { useLatestVersion: true });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  for (const value of values) {
    await producer.send({ topic, messages: [{ value: await serializer.serialize(topic, value) }] });
  }
  await producer.disconnect();
}

async function consume(from, count) {
  const consumer = kafka.consumer({ groupId: `${topic}-${from}`, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic: from, fromBeginning: true });
  const values = [];
  await new Promise((resolve, reject) => {
    const eachMessage = async ({ message }) => values.push(message.value) === count && resolve();
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  const deserializer = new AvroDeserializer(newClient(), SerdeType.VALUE, {});
  return (await Promise.all(values.map((value) => deserializer.deserialize(from, value)))).map((record) => ({ ...record }));
}

async function evolveAndExchange(registry) {
  const first = { id: 1, amount: cents(-1250), placed: MICROS, status: 'OPEN' };
  const later = [
    { id: 2, amount: cents(5), placed: 0, status: 'PAID', note: 'Größe' },
    { id: 3, amount: cents(0), placed: -1, status: 'PAID', note: null },
  ];
  await registry.register(`${topic}-status`, { schemaType: 'AVRO', schema: JSON.stringify(STATUS) }, false);
  const id = await registry.register(subject, order(), false);
  await produce([first]);
  assert.equal(await registry.testSubjectCompatibility(subject, order(NOTE)), true);
  assert.notEqual(await registry.register(subject, order(NOTE), false), id);
  await produce(later);

  assert.equal(await newClient().getId(subject, order(), false), id);
  assert.deepEqual(await registry.getAllVersions(subject), [1, 2]);
  assert.deepEqual(await consume(topic, 3), [first, ...later]);
}

async function meetRefusals(registry) {
  const breaking = order({ name: 'total', type: 'long' });
  assert.equal(await registry.testSubjectCompatibility(subject, breaking), false);
  await refused(registry.register(subject, breaking, false), 409, 409);
  await refused(registry.register(subject, { schema: '{"type": "nothing"}' }, false), 422, 42201);
  await refused(registry.getLatestSchemaMetadata('missing'), 404, 40401);
  await refused(registry.getSchemaMetadata(subject, 99, false), 404, 40402);
  await refused(registry.getBySubjectAndId(subject, 9999), 404, 40403);
  await refused(registry.deleteSubject(`${topic}-status`, false), 422, 42206);
  await registry.updateConfig(subject, { compatibility: 'NONE' });
  await registry.register(subject, breaking, false);
  assert.equal(await registry.deleteSubjectVersion(subject, 3, false), 3);
}

async function readTheSource() {
  const [paid, empty] = await consume('payments', 2);
  assert.equal(paid.amount.readIntBE(0, paid.amount.length), -1250);
  assert.deepEqual([paid.id, paid.placed, paid.note], [1, Math.floor(MICROS / 1000), 'Größe']);
  assert.deepEqual(empty, { id: 2, amount: null, placed: null, note: null });
}

async function main() {
  const registry = newClient();
  await evolveAndExchange(registry);
  await meetRefusals(registry);
  await readTheSource();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
