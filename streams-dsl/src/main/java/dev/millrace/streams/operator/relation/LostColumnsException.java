package dev.millrace.streams.operator.relation;

import java.util.List;

/** A record lacks columns that earlier ones of its partition had. */
public final class LostColumnsException extends Exception {
    final transient List<?> columns;

    LostColumnsException(List<?> columns) {
        super("the record lacks the columns " + columns + ", which earlier ones had", null, false, false);
        this.columns = columns;
    }
}
