package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;

/**
 * A table to create.
 *
 * @param keys the columns of its primary key, in that key's order
 */
public record NewTable(TableName name, List<Column> columns, List<Column> keys) {}
