/** Bluesky's Jetstream. */
package dev.millrace.connector.social.source.bluesky;
