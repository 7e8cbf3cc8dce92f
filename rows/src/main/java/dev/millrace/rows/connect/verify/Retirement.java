package dev.millrace.rows.connect.verify;

/** Lists the rows of an ended topic in their target, which shows them until the sink replaces them. One thread. */
public interface Retirement {
    /** Takes a row as {@link TargetRepair#remove} does. */
    void add(TargetRow row);

    /** Makes the list durable. Without this call, none of it counts. */
    void finish();
}
