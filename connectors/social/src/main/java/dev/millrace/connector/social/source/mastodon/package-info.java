/** Mastodon's streaming API and timelines. */
package dev.millrace.connector.social.source.mastodon;
