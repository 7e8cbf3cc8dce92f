package dev.millrace.rows.contract;

import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;

/** A sink connector or job that reads tables. The worker calls these methods on an instance that it has not started. */
public interface TableConsumer {

    /** Returns the problems that the rows of these tables would meet, such as a column of another type. Changes nothing. */
    List<Problem> check(Map<String, String> settings, List<Table> tables);
}
