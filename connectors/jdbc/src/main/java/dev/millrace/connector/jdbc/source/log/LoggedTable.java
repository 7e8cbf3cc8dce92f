package dev.millrace.connector.jdbc.source.log;

import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.sql.TableName;

/**
 * A table with a primary key, and the readers that give its logged values the types of its loaded ones.
 *
 * @param rows takes the values of all columns, in their order
 * @param keys takes those of the primary key, in its order
 */
public record LoggedTable(TableName name, Relation relation, RowReader rows, RowReader keys) {}
