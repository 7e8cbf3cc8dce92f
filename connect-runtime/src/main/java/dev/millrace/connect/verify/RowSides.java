package dev.millrace.connect.verify;

import dev.millrace.rows.connect.verify.TargetRow;

/** Takes the rows that a target must have, in the order of their records, and those that it has. */
public interface RowSides {

    void expected(TargetRow row);

    void found(TargetRow row);
}
