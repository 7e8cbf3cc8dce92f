/** The social source: settings, records, and the loop that reads a feed. */
package dev.millrace.connector.social.source;
