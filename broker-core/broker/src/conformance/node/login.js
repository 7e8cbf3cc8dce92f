// Reads a login in librdkafka's settings, and returns it as the options of the Node.js clients.
import { readFileSync } from 'node:fs'

/**
 * @typedef {object} Login
 * @property {string} bootstrap
 * @property {import('node:tls').ConnectionOptions | undefined} tls
 * @property {{ mechanism: string, username?: string, password?: string, token?: string } | undefined} sasl
 */

/**
 * @param {string | undefined} file none for a broker without security
 * @returns {Login}
 */
function read(file) {
  const lines = file ? readFileSync(file, 'utf8').split('\n') : []
  const settings = Object.fromEntries(lines.filter(line => line.includes('=')).map(line => line.split(/=(.*)/, 2)))
  const protocol = settings['security.protocol'] ?? 'PLAINTEXT'
  /** @param {string} name */
  const content = name => settings[name] && readFileSync(settings[name], 'utf8')
  return {
    bootstrap: settings['bootstrap.servers'] ?? process.env.BOOTSTRAP ?? '127.0.0.1:9092',
    tls: protocol.endsWith('SSL')
      ? { ca: content('ssl.ca.location'), cert: content('ssl.certificate.location'), key: content('ssl.key.location') }
      : undefined,
    sasl: protocol.startsWith('SASL')
      ? { mechanism: settings['sasl.mechanism'], username: settings['sasl.username'], password: settings['sasl.password'], token: settings.token }
      : undefined
  }
}

/** @param {string | undefined} file */
export function forKafkajs(file = process.env.CLIENT_CONFIG) {
  const { bootstrap, tls, sasl } = read(file)
  const oauthBearerProvider = async () => ({ value: sasl?.token })
  return {
    brokers: bootstrap.split(','),
    ssl: tls,
    sasl: sasl && { ...sasl, mechanism: sasl.mechanism.toLowerCase(), oauthBearerProvider },
    // With the default of ten seconds, a short session is renewed for each request. Brokers allow that once a second.
    reauthenticationThreshold: 1000
  }
}

/** @param {string | undefined} file */
export function forPlatformatic(file = process.env.CLIENT_CONFIG) {
  const { bootstrap, tls, sasl } = read(file)
  return { bootstrapBrokers: bootstrap.split(','), ...(tls && { tls }), ...(sasl && { sasl }) }
}
