/** HTTP and WebSocket connections with timeouts, bounded memory and rate limits. */
package dev.millrace.connector.social.source.http;
