/** Reads the binary log of MySQL and MariaDB. Start at {@code MySqlLog}. */
package dev.millrace.connector.jdbc.mysql.log;
