package dev.millrace.rows.table;

import java.util.List;

/**
 * A table of a source. Its parts in SQL are in the dialect of its engine. They come through a topic, so a sink checks them.
 *
 * @param topic of its rows; a program that passes them on to another topic may have changed them
 * @param engine the kind of database
 * @param database tells this database from all others, so that a sink recognises its own
 * @param schema empty for the engine's usual one
 * @param options the SQL after the parentheses of CREATE TABLE
 */
public record TableDefinition(
        String topic,
        String engine,
        String database,
        String schema,
        String name,
        String options,
        List<Constraint> constraints) {}
