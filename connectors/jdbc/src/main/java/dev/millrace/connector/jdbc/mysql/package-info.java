/** All that is particular to MySQL and MariaDB. {@link dev.millrace.connector.jdbc.mysql.MySqlDialect} is the entry. */
package dev.millrace.connector.jdbc.mysql;
