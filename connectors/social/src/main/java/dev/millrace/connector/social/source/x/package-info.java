/** X's filtered stream and its rules. */
package dev.millrace.connector.social.source.x;
