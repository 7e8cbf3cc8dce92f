package dev.millrace.rows.contract;

/**
 * The identity of a table. A renamed or moved table has another one.
 *
 * @param source the name of the connector that reads it
 * @param schema empty if the source has no schemas
 */
public record TableId(String source, String schema, String name) {}
