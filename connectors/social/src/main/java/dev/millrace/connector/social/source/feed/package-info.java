/** The model shared by all networks: posts, cursors, duplicates and back-off. Without threads, clocks and connections. */
package dev.millrace.connector.social.source.feed;
