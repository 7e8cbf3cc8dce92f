/** The datagen source: settings, shards, offsets and pacing. */
package dev.millrace.connector.datagen.source;
