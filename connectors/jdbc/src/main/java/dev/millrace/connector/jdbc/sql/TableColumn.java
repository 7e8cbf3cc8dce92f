package dev.millrace.connector.jdbc.sql;

/**
 * A column of an existing table.
 *
 * @param hasDefault whether the database has a value for a row that gives none
 * @param computed whether the database derives it from other columns, and takes no value
 * @param identity whether it is GENERATED ALWAYS AS IDENTITY: inserts must insist on their value, and updates can't change it
 */
public record TableColumn(
        String name,
        ColumnType type,
        boolean nullable,
        boolean hasDefault,
        boolean computed,
        boolean identity,
        boolean primaryKey) {}
