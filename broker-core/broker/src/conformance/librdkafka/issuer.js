// Serves the tokens that ../logins/tokens.js wrote into the current folder, at /valid and /expired on the port in the argument.
const { readFileSync } = require('node:fs')
const { createServer } = require('node:http')

const tokens = new Map(['valid', 'expired'].map(name => [`/${name}`, readFileSync(`${name}.jwt`, 'utf8')]))

createServer((request, response) => {
  response.setHeader('Content-Type', 'application/json')
  response.end(JSON.stringify({ access_token: tokens.get(request.url) ?? 'malformed' }))
}).listen(Number(process.argv[2]), '127.0.0.1')
