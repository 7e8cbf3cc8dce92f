// Writes and reads a record through kafkajs with each login file in the arguments, and prints what happened. See ../logins.
import { basename } from 'node:path'
import kafkajs from 'kafkajs'
import { forKafkajs } from './login.js'

/** @param {string} file */
async function writeAndRead(file) {
  const topic = `kafkajs-${basename(file)}`
  const kafka = new kafkajs.Kafka({ ...forKafkajs(file), connectionTimeout: 20000, retry: { retries: 2 }, logLevel: kafkajs.logLevel.NOTHING })
  const [admin, producer, consumer] = [kafka.admin(), kafka.producer(), kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100, retry: { retries: 10 } })]
  try {
    await admin.connect()
    await admin.createTopics({ topics: [{ topic }] })
    await producer.connect()
    await producer.send({ topic, messages: [{ value: 'one' }] })
    await consumer.connect()
    await consumer.subscribe({ topics: [topic], fromBeginning: true })
    return await new Promise((resolve, reject) => {
      consumer.on(consumer.events.CRASH, event => reject(event.payload.error))
      consumer.run({ eachMessage: async ({ message }) => resolve(String(message.value)) }).catch(reject)
    })
  } finally {
    await Promise.all([admin, producer, consumer].map(client => client.disconnect()))
  }
}

for (const file of process.argv.slice(2)) {
  const outcome = await writeAndRead(file).then(
    value => (value === 'one' ? 'accepted' : `wrong: read ${value}`),
    error => `refused: ${error.message.split('\n')[0]}`
  )
  console.log(basename(file), outcome)
}
