package dev.millrace.sql.plan;

import java.util.List;
import java.util.Map;

/** A parsed expression over one row, whose columns are not known yet. Any thread. */
public interface RowExpression {

    /** Returns the names of the columns that it reads. Those without quotes are in lower case, and match any case. */
    List<String> names();

    /**
     * Checks its names and types.
     *
     * @param columns the value that each name stands for
     * @throws SqlException for the first mistake
     */
    Expression bind(Map<String, Expression> columns, boolean isCondition);
}
