/** All that is particular to H2. {@link dev.millrace.connector.jdbc.h2.H2Dialect} is the entry. */
package dev.millrace.connector.jdbc.h2;
