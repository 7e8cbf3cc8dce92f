// Writes jwks.json and four tokens of the user ada into the current folder: valid, expired, foreign and unsigned.
const { generateKeyPairSync, sign } = require('node:crypto')
const { writeFileSync } = require('node:fs')

const [trusted, foreign] = [0, 1].map(() => generateKeyPairSync('rsa', { modulusLength: 2048 }))
const now = Math.floor(Date.now() / 1000)

/** @param {object} value */
const encode = value => Buffer.from(JSON.stringify(value)).toString('base64url')

/**
 * @param {import('node:crypto').KeyObject | null} key
 * @param {number} exp
 */
function token(key, exp) {
  const claims = { sub: 'ada', iss: 'issuer', aud: 'millrace', iat: now - 7200, exp }
  const content = `${encode(key ? { alg: 'RS256', kid: 'key' } : { alg: 'none' })}.${encode(claims)}`
  return `${content}.${key ? sign('sha256', Buffer.from(content), key).toString('base64url') : ''}`
}

writeFileSync('jwks.json', JSON.stringify({ keys: [{ ...trusted.publicKey.export({ format: 'jwk' }), kid: 'key' }] }))
writeFileSync('valid.jwt', token(trusted.privateKey, now + 3600))
writeFileSync('expired.jwt', token(trusted.privateKey, now - 3600))
writeFileSync('foreign.jwt', token(foreign.privateKey, now + 3600))
writeFileSync('unsigned.jwt', token(null, now + 3600))
