import { command, otherRegistry } from '../../lib/command.js';

/**
 * Returns a command that may need the node's schema registry.
 * @param {string} name
 * @param {unknown[]} args
 * @param {Record<string, unknown>} options
 * @param {'brokers' | 'none'} via
 * @param {string} [input] for standard input
 */
export function withRegistry(name, args, options, via, input) {
  return command(name, args, { ...options, 'schema-registry-url': otherRegistry() }, { via, input });
}

/**
 * @param {string} topic
 * @param {import('./feed.js').Search} search
 * @param {Record<string, unknown>} [options]
 */
export function tailCommand(topic, search, options = {}) {
  return withRegistry('tail', [topic], {
    partition: search.partition,
    ...(search.offset === '0' ? { 'from-beginning': true } : { 'from-offset': search.offset }),
    'from-time': search.time,
    key: search.key,
    filter: search.filter,
    'key-format': search.keyFormat,
    'value-format': search.valueFormat,
    uncommitted: search.uncommitted,
    ...options,
  }, 'brokers');
}
