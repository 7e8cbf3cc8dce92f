/** The plugin's classes that configs name. */
package dev.millrace.connector.jdbc;
